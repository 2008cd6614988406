package io.vedette.node.proxy.client;

import io.vedette.auth.acl.DenialLog;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.control.message.ServiceReport;
import io.vedette.node.proxy.client.shared.BroadcastPrefixes;
import io.vedette.node.proxy.client.shared.ClientCounts;
import io.vedette.node.proxy.client.shared.PeerProxies;
import io.vedette.node.proxy.client.shared.RunningSave;
import io.vedette.node.proxy.replica.ReplicaReadStats;
import io.vedette.node.proxy.sample.KeySampler;
import io.vedette.node.proxy.service.ServiceMonitor;
import java.util.Collection;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** The clients of all event loops of a proxy, ordered by ID. Thread-safe. */
public final class ClientRegistry {
  private final ConcurrentSkipListMap<Long, ProxyClientInfo> clients =
      new ConcurrentSkipListMap<>();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicInteger disconnected = new AtomicInteger();
  private final AtomicLong lastId = new AtomicLong();
  private long idsFrom;
  private final ProxyMonitors monitors = new ProxyMonitors();
  private final RunningSave runningSave = new RunningSave();
  private final BroadcastPrefixes broadcastPrefixes = new BroadcastPrefixes();
  private final DenialLog denialLog = new DenialLog();
  private final AuthRateLimiter authRateLimiter = new AuthRateLimiter();
  private final ReplicaReadStats replicaReads = new ReplicaReadStats();
  private final KeySampler keySampler = new KeySampler();
  private final LongAdder crossShardTransactions = new LongAdder();
  private final PeerProxies peers = new PeerProxies();
  private final ServiceMonitor service = new ServiceMonitor();
  private final ProxyPause pause = new ProxyPause();
  private volatile int maxClients;

  public ClientRegistry(int maxClients) {
    this.maxClients = maxClients;
  }

  public int maxClients() {
    return maxClients;
  }

  /** Sets the client limit. Existing connections stay open. */
  public void maxClients(int maximum) {
    maxClients = maximum;
  }

  /** Counts a new connection; returns false if the client limit is reached. */
  public boolean tryEnter() {
    if (count.incrementAndGet() > maxClients) {
      count.decrementAndGet();
      return false;
    }
    return true;
  }

  /** Sets the base for client IDs. Call it before the first client connects. */
  public void idsFrom(long number) {
    idsFrom = number;
    lastId.set(number);
  }

  public long nextId() {
    return lastId.incrementAndGet();
  }

  public void add(ProxyClientInfo client) {
    clients.put(client.id(), client);
  }

  /**
   * Stops counting the client toward the client limit. It stays listed until it is {@linkplain
   * #remove removed}.
   */
  void onDisconnected(ProxyClientInfo client) {
    monitors.remove(client);
    count.decrementAndGet();
    disconnected.incrementAndGet();
  }

  void remove(ProxyClientInfo client) {
    disconnected.decrementAndGet();
    clients.remove(client.id());
  }

  public PeerProxies peers() {
    return peers;
  }

  public ServiceMonitor service() {
    return service;
  }

  /** Returns what the clients get, for the proxy's next heartbeat. */
  public ServiceReport reportService(String proxy, long nowMs) {
    return service.report(proxy, count(), pause.isActive(nowMs), nowMs);
  }

  ProxyPause pause() {
    return pause;
  }

  public ProxyMonitors monitors() {
    return monitors;
  }

  /** Returns the counters of the clients' reads from replicas. */
  public ReplicaReadStats replicaReads() {
    return replicaReads;
  }

  public KeySampler keySampler() {
    return keySampler;
  }

  /** Returns the counter of the commands, scripts and MULTI blocks that needed a coordinator. */
  public LongAdder crossShardTransactions() {
    return crossShardTransactions;
  }

  public BroadcastPrefixes broadcastPrefixes() {
    return broadcastPrefixes;
  }

  public DenialLog denialLog() {
    return denialLog;
  }

  public AuthRateLimiter authRateLimiter() {
    return authRateLimiter;
  }

  ProxyClientInfo find(long id) {
    ProxyClientInfo client = clients.get(id);
    return client == null || client.isGone() ? null : client;
  }

  /** Returns the connected clients, and the disconnected ones whose commands are still running. */
  public Collection<ProxyClientInfo> all() {
    return clients.values();
  }

  /** Returns the number of connected clients. */
  public int count() {
    return clients.size() - disconnected.get();
  }

  /** Connections accepted since the start. */
  public long accepted() {
    return lastId.get() - idsFrom;
  }

  public RunningSave runningSave() {
    return runningSave;
  }

  public ClientCounts counts() {
    long blocked = 0;
    long tracking = 0;
    long subscribed = 0;
    long watching = 0;
    for (ProxyClientInfo client : all()) {
      blocked += client.isBlocked() ? 1 : 0;
      tracking += client.isTracking() ? 1 : 0;
      subscribed += client.isSubscriber() ? 1 : 0;
      watching += client.isWatching() ? 1 : 0;
    }
    return new ClientCounts(count(), blocked, tracking, subscribed, watching);
  }
}
