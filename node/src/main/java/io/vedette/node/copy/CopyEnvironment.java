package io.vedette.node.copy;

import io.vedette.auth.acl.UserReplication;
import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.CopyHost;
import io.vedette.node.engine.socket.PortSettings;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.memory.MemoryShare;
import io.vedette.node.subsystem.shutdown.ShutdownCoordinator;
import io.vedette.runtime.config.ConfigFile;
import io.vedette.transport.Dialer;
import java.util.Optional;

/**
 * What the hosting process provides to a shard copy.
 *
 * @param descriptor the copy's directory and port
 * @param host is told when the copy starts to serve or fails
 * @param port the settings of the client port
 * @param dialer opens connections to other copies; may be null if {@link CopyAdapters} replaces all
 *     of them
 * @param userReplication shares changes to users with the other copies
 * @param memory the memory budget of all copies in the process
 * @param process statistics of the process
 * @param shutdowns stops the process
 * @param configFile the file that CONFIG REWRITE writes
 * @param membership present if the copy belongs to a cluster
 */
public record CopyEnvironment(
    CopyDescriptor descriptor,
    CopyHost host,
    PortSettings port,
    Dialer dialer,
    UserReplication userReplication,
    MemoryShare memory,
    ProcessInfo process,
    ShutdownCoordinator shutdowns,
    Optional<ConfigFile> configFile,
    Optional<CopyMembership> membership) {}
