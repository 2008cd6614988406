package io.vedette.node.engine;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * What the parts of a copy need of whoever runs it.
 *
 * @param children starts actors that work for the copy
 * @param loop the event loop of its port. What is due at once and must not keep the copy from its
 *     sockets goes through the loop's timers
 * @param inbox where the copy is told things; any thread
 * @param resume goes on with a client's commands
 * @param resumeAll goes on with the commands of all clients that had to wait
 * @param shard runs tasks on the shard's thread, each as a message of its own; any thread
 * @param timer the same after some time
 */
public record ShardPorts(
    ChildrenAdapter children,
    ScheduledExecutorService loop,
    ShardInbox inbox,
    Consumer<ClientInputQueue> resume,
    Runnable resumeAll,
    Executor shard,
    BlockedClientHandler.Timer timer) {}
