package io.vedette.sentinel.api;

import io.vedette.auth.acl.User;
import io.vedette.auth.file.AclFile;
import io.vedette.auth.login.AclReplies;
import io.vedette.auth.login.Request;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.ReplyBuffer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Implements ACL, which shows and changes the database's users through a sentinel. */
final class SentinelAclCommands {
  private static final ErrorReply OWN_USER =
      new ErrorReply(
          "ERR The password of a sentinel's 'default' user is set by its 'requirepass'"
              + " directive. To change the database's 'default' user, connect to a proxy or a"
              + " shard copy.");

  private final ApiContext context;
  private final AclReplies answers;

  /**
   * @param commands selects the commands that the Sentinel API supports
   * @param changed runs after each change of the users
   */
  SentinelAclCommands(ApiContext context, Predicate<CommandSpec> commands, Runnable changed) {
    this.context = context;
    this.answers =
        new AclReplies(context.users().all(), context.users().access(), commands, changed);
  }

  List<ApiCommand> all() {
    return AclReplies.NAMES.stream().map(name -> ApiCommand.of("acl|" + name, this::run)).toList();
  }

  /**
   * Returns the ACL subcommands for a sentinel whose users, including {@code default}, are local.
   */
  List<ApiCommand> ofOwnUsers() {
    return AclReplies.NAMES.stream()
        .map(name -> ApiCommand.of("acl|" + name, this::answer))
        .toList();
  }

  private void run(SentinelSession session, String[] args, ReplyBuffer out) {
    Request asked = session.asked;
    String name = asked.spec().ownName();
    if (name.equals("setuser") && args[2].equals(User.DEFAULT)) {
      throw OWN_USER;
    }
    if (name.equals("setuser") || name.equals("deluser")) {
      ReplyBuffer reply = new ReplyBuffer();
      session.asked = asked.replyingTo(reply);
      answer(session, args, reply);
      session.answerAfter(context.control().deliverUsers(), reply.toByteArray());
    } else {
      answer(session, args, out);
    }
  }

  private void answer(SentinelSession session, String[] args, ReplyBuffer out) {
    String name = session.asked.spec().ownName();
    Optional<AclFile> file = context.users().file();
    if (file.isPresent() && name.equals("load")) {
      load(file.get(), out);
    } else if (file.isPresent() && name.equals("save")) {
      save(file.get(), out);
    } else {
      answers.answer(session.asked, session);
    }
    // A client that deletes its own user still gets the reply.
    session.closing |= session.isForbidden();
    context.closeForbidden();
  }

  private void load(AclFile file, ReplyBuffer out) {
    try {
      context.users().useFile(file);
      out.ok();
    } catch (IOException e) {
      out.error("ERR " + e.getMessage() + ". The users are unchanged.");
    }
  }

  private void save(AclFile file, ReplyBuffer out) {
    try {
      file.save(context.users().all());
      out.ok();
    } catch (IOException e) {
      out.error("ERR There was an error trying to save the ACLs: " + e.getMessage());
    }
  }
}
