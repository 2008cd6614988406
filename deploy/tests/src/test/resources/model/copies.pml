/* Part of failover.pml. The steps of the shard copies. */

/* The copy has become master, or has caught up with one. */
inline markSynced() {
  for (i : 1 .. newest) {
    j = (history[i].epoch <= dataEpoch[copy] -> ONLY(copy) : 0);
    history[i].trusted = history[i].trusted | j & history[i].voters
  }
  promised[copy] = dataEpoch[copy];
  intact = intact | ONLY(copy)
}

/* CopyRoleController.onTopology on a master. A replica takes its topology in replicate(). */
#define ACCEPTS(c, v) (history[v].master == (c) && history[v].isMasterRunning && (v) > known[c] \
  && history[v].epoch >= promised[c] && (history[v].epoch > VIEW(c).epoch \
    || history[v].voters != VIEW(c).voters || (history[v].next | VIEW(c).next) != 0))
#define DELIVERY(c) \
  :: ACCEPTS(c, journal[2]) -> copy = c; base = journal[2] \
  :: journal[1] < journal[2] && ACCEPTS(c, journal[1]) -> copy = c; base = journal[1] \
  :: journal[0] < journal[1] && ACCEPTS(c, journal[0]) -> copy = c; base = journal[0]

inline deliverTopology() {
  if DELIVERY(0) DELIVERY(1) DELIVERY(2) fi;
  d_step {
    known[copy] = base;
    dataEpoch[copy] = VIEW(copy).epoch;
    isAfterCheckpoint = false;
    printf("master %d learns voters %d, next %d\n", copy, VIEW(copy).voters, VIEW(copy).next);
    markSynced()
  }
}

/* A deposed master that has not been told still feeds the replicas that accept its epoch. */
#define IS_PUBLISHED(m) (GRANTS(0, m) || GRANTS(1, m) || GRANTS(2, m))
#define CAN_FOLLOW(c, m) ((c) < COPIES && IS_MASTER(m) \
  && (promised[c] == dataEpoch[m] || promised[c] < dataEpoch[m] && IS_PUBLISHED(m)) \
  && (!HAS(intact, c) || POSITION(c) != POSITION(m)))
#define LINK(c, m) :: CAN_FOLLOW(c, m) -> copy = c; source = m

inline copyData() {
  /* An empty copy needs a full resync, which writes new files. */
  fsynced = (data[copy] == EMPTY -> fsynced | ONLY(copy) : fsynced);
  fsynced = (data[source] == WRITTEN -> fsynced : fsynced & ~ONLY(copy));
  data[copy] = data[source];
  dataEpoch[copy] = dataEpoch[source];
  known[copy] = NONE
}

inline replicate() {
  if LINK(0, 1) LINK(0, 2) LINK(1, 0) LINK(1, 2) LINK(2, 0) LINK(2, 1) fi;
  d_step {
    copyData();
    printf("copy %d catches up with master %d\n", copy, source);
    markSynced()
  }
}

/* ReplicaQuorum.needsOwnDisk */
#define NEEDS_OWN_DISK(c) (VIEW(c).voters == ONLY(c) || VIEW(c).next == ONLY(c))
#define FOLLOWS(c) \
  (HAS(intact, c) && dataEpoch[c] == dataEpoch[copy] && promised[c] == dataEpoch[c])
/* AckGate and CopyRoleController.onFence, for a write that was executed before the election */
#if defined(WAITS_IGNORE_LEASE)
#define MAY_ACKNOWLEDGE(c) true
#elif defined(FENCE_KEEPS_LEASE)
#define MAY_ACKNOWLEDGE(c) HAS_LEASE(c)
#else
#define MAY_ACKNOWLEDGE(c) (HAS_LEASE(c) && IS_UNFENCED(c))
#endif
#define HAS_WRITE_IN_FLIGHT(c) (isInterrupted && IS_MASTER(c))
#define CAN_WRITE(c) (writeEpoch == 0 && data[c] == INITIAL \
  && (SERVES(c) || HAS_WRITE_IN_FLIGHT(c) && MAY_ACKNOWLEDGE(c)))

/* ReplicaQuorum.heldOffset */
#define CONFIRMS(set) (HAS(set, copy) && ((set) & ~synced) == 0 \
  && IS_MAJORITY(set, VIEW(copy).voters) \
  && (VIEW(copy).next == 0 || IS_MAJORITY(set, VIEW(copy).next)))

inline write() {
  chooseCopy(WHERE(CAN_WRITE));
  synced = WHERE(FOLLOWS) | ONLY(copy);
  if
  :: CHOOSE_SET(CONFIRMS)
  :: else -> goto done
  fi;
  d_step {
    for (i : 0 .. COPIES - 1) {
      data[i] = (HAS(chosen, i) -> WRITTEN : data[i])
    }
    acknowledged = WRITTEN;
    writeEpoch = dataEpoch[copy];
    isAfterCheckpoint = VIEW(copy).next != 0;
    fsynced = NEEDS_OWN_DISK(copy) << copy;
    printf("copy %d acknowledges a write that the set %d has\n", copy, chosen)
  }
}

inline restartCopy() {
  faults < FAULTS;
  faults++;
  chooseCopy(ALL);
  if
  :: printf("copy %d restarts after a clean shutdown or in the same boot\n", copy);
    chosen = ONLY(copy) /* RestartRecords */
  :: printf("copy %d loses power and keeps its data\n", copy)
  :: data[copy] == WRITTEN && !HAS(fsynced, copy) ->
    /* The AOF is sequential, so the epochs after the write are lost with it. */
    printf("copy %d loses power and the write\n", copy);
    data[copy] = INITIAL;
    dataEpoch[copy] = writeEpoch
  :: printf("copy %d restarts empty\n", copy);
    data[copy] = EMPTY;
    dataEpoch[copy] = 0;
    known[copy] = NONE
  fi;
  d_step {
    for (i : 1 .. newest) {
      history[i].trusted = history[i].trusted & (~ONLY(copy) | chosen);
      history[i].isMasterRunning = history[i].isMasterRunning && history[i].master != copy
    }
    intact = intact & ~ONLY(copy);
    successor = successor & ~ONLY(copy);
    fsynced = fsynced & ~ONLY(copy) | ((data[copy] == WRITTEN) << copy);
    promised[copy] = dataEpoch[copy]
  }
}
