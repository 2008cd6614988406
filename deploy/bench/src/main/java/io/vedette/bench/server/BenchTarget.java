package io.vedette.bench.server;

import io.vedette.client.Address;
import io.vedette.cluster.process.ProcessId;
import java.util.List;

/** A server or a cluster under test. {@link #close} stops its processes. */
public interface BenchTarget extends AutoCloseable {
  /** Returns the address that clients connect to. */
  Address at();

  /** Returns the processes whose CPU time is measured. */
  List<ProcessId> processes();

  @Override
  void close();
}
