package io.vedette.protocol.command.docs;

import java.util.List;

/**
 * The documentation of a command argument.
 *
 * @param token the keyword that precedes or forms the argument; null if there is none
 * @param keySpec the index of its key specification; -1 if it is not a key
 * @param flags {@code optional}, {@code multiple}, {@code multiple_token}
 * @param since the version that added it; null if the command always had it
 * @param deprecatedSince the version that deprecated it, or null
 * @param arguments the children of a {@link ArgumentType#ONEOF} or {@link ArgumentType#BLOCK};
 *     otherwise empty
 */
public record DocArgument(
    String name,
    ArgumentType type,
    String token,
    int keySpec,
    List<String> flags,
    String since,
    String deprecatedSince,
    List<DocArgument> arguments) {}
