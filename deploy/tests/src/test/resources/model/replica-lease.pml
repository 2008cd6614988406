/*
 * Models the lease that a master holds from all other copies of its shard. FailoverModelTest
 * checks it with spin. Comments name the Java code that a rule mirrors.
 *
 * failover.pml assumes that the old master confirms nothing once an election can use its answers.
 * This model checks that assumption for the replica lease, and that a replaced master never serves.
 * It therefore needs no data: any copy that has answered may be elected, and a restart may lose the
 * disk. A copy may also refuse any request, which covers the sentinels that it hears, the feature
 * level, the site and the archive.
 *
 * Time is an order of events. A grant is valid from the moment that it is made, and expires before
 * the promise of the copy that has made it. A topology reaches a node late or never. An election
 * can be completed at any time, until something else commits.
 *
 * The shard starts with COPIES copies on three nodes. These switches remove a rule:
 *   MAJORITY_OF_COPIES       the grants of a majority are enough
 *   FENCED_MASTER_SERVES     a master that has answered a handover's fence keeps serving
 *   GRANTS_TO_ANY_MASTER     a copy grants to a master that it does not follow
 *   GRANTS_WHILE_FENCED      a fenced copy keeps granting
 *   GRANTS_UNRECORDED        a process grants before a topology has recorded it
 *   RECORDS_DURING_ELECTION  a commit that records a process does not end the election
 *   ANSWERS_AT_ONCE          a copy answers a fence during its promise
 *   FORGETS_PROMISE          a new process assumes that the previous one has promised nothing
 *   ANY_COPY_ANSWERS         an election needs no answer from a member
 */
#ifndef COPIES
#define COPIES 2
#endif
#ifndef COMMITS
#define COMMITS 2
#endif
#ifndef RESTARTS
#define RESTARTS 1
#endif

#ifndef GRANTS_TO_ANY_MASTER
#define GRANTS_TO_ANY_MASTER 0
#endif
#ifndef GRANTS_WHILE_FENCED
#define GRANTS_WHILE_FENCED 0
#endif
#ifndef GRANTS_UNRECORDED
#define GRANTS_UNRECORDED 0
#endif

/* A set of copies is a bit mask. */
#define ONLY(c) (1 << (c))
#define HAS(set, c) (((set) >> (c)) & 1)
#define COUNT(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2))

typedef Topology {
  byte leaderEpoch;     /* TopologyVersion.epoch */
  byte epoch;
  byte master;
  bool isMasterRunning; /* the appointed process has not restarted */
  byte copies;
  byte members;
  byte recorded         /* the members whose running process is recorded */
}

/* A version is an index. A process that has just started knows version 0, which is empty. */
Topology history[COMMITS + 2];
byte newest = 1;
byte lastEpoch = 1;

byte known[3];
byte promised[3];
byte grants[3]; /* for each master, the copies whose grants have not expired */
byte promising; /* the copies that must not answer a fence yet */
byte restarts;

bool isElecting;
byte answers;
bool isOldMasterStopped = true;
byte copy, other, i;

#define NOW history[newest]
#define VIEW(c) history[known[c]]
#define IS_MASTER(c) (VIEW(c).master == (c) && VIEW(c).isMasterRunning)
#define MASTERS (IS_MASTER(0) | IS_MASTER(1) << 1 | IS_MASTER(2) << 2)
#define IS_UNFENCED(c) (promised[c] == VIEW(c).epoch)
#define OTHERS(c) (VIEW(c).copies & ~ONLY(c))

/* ReplicaLease */
#ifdef MAJORITY_OF_COPIES
#define HAS_LEASE(c) (OTHERS(c) != 0 && 2 * (COUNT(grants[c] & OTHERS(c)) + 1) > COUNT(VIEW(c).copies))
#else
#define HAS_LEASE(c) (OTHERS(c) != 0 && (OTHERS(c) & ~grants[c]) == 0)
#endif

#ifdef FENCED_MASTER_SERVES
#define SERVES(c) (IS_MASTER(c) && HAS_LEASE(c))
#else
#define SERVES(c) (IS_MASTER(c) && IS_UNFENCED(c) && HAS_LEASE(c))
#endif

/* FenceQuorum */
#ifdef ANY_COPY_ANSWERS
#define MAY_ELECT (answers != 0)
#else
#define MAY_ELECT ((answers & NOW.members) != 0 || answers != 0 && !NOW.isMasterRunning)
#endif

#define MAY_SERVE(c) (NOW.master == (c) && NOW.isMasterRunning && !MAY_ELECT)
#define IS_SAFE(c) (!SERVES(c) || MAY_SERVE(c))

#define CHOOSE(variable, set) if :: HAS(set, 0) -> variable = 0 :: HAS(set, 1) -> variable = 1 \
  :: HAS(set, 2) -> variable = 2 fi

/* ---- Copies ---- */

/* ReplicaLeaseGrantor.tryGrant */
inline grant() {
  CHOOSE(copy, MASTERS);
  CHOOSE(other, 7);
  if
  :: HAS(OTHERS(copy), other) &&
      (GRANTS_TO_ANY_MASTER || VIEW(other).epoch == VIEW(copy).epoch) &&
      (GRANTS_WHILE_FENCED || IS_UNFENCED(other)) &&
      (GRANTS_UNRECORDED || HAS(VIEW(other).recorded, other)) ->
    grants[copy] = grants[copy] | ONLY(other);
    promising = promising | ONLY(other)
  :: else
  fi
}

inline endPromise() {
  CHOOSE(copy, promising);
  d_step {
    promising = promising & ~ONLY(copy);
    for (i : 0 .. 2) {
      grants[i] = grants[i] & ~ONLY(copy)
    }
    skip
  }
}

/* CopyRoleController.onTopology */
inline deliverTopology() {
  CHOOSE(copy, 7);
  other = known[copy];
  do
  :: known[copy] < newest -> known[copy]++
  :: break
  od;
  if
  :: history[other].epoch != VIEW(copy).epoch -> grants[copy] = 0
  :: else
  fi;
  /* CopyRoleController.leaveShard lifts a fence. */
  if
  :: VIEW(copy).epoch > promised[copy] ||
      known[copy] != other && !HAS(VIEW(copy).copies, copy) && VIEW(copy).leaderEpoch >= promised[copy] ->
    promised[copy] = VIEW(copy).epoch
  :: else
  fi
}

inline restart() {
  restarts < RESTARTS;
  restarts++;
  CHOOSE(copy, NOW.copies);
  known[copy] = 0;
  promised[copy] = 0;
  grants[copy] = 0;
#ifdef FORGETS_PROMISE
  promising = promising & ~ONLY(copy);
#else
  promising = promising | ONLY(copy);
#endif
  for (i : 1 .. newest) {
    history[i].recorded = history[i].recorded & ~ONLY(copy);
    history[i].isMasterRunning = history[i].isMasterRunning && history[i].master != copy
  }
}

/* CopyRoleController.onFence. The appointed process gets no fence in a failover. */
inline fence() {
  isElecting && (NOW.copies & ~(NOW.isMasterRunning << NOW.master)) != 0;
  CHOOSE(copy, NOW.copies & ~(NOW.isMasterRunning << NOW.master));
  promised[copy] = lastEpoch;
  if
#ifdef ANSWERS_AT_ONCE
  :: answers = answers | ONLY(copy)
#else
  :: !HAS(promising, copy) || !NOW.isMasterRunning -> answers = answers | ONLY(copy)
#endif
  :: skip
  fi
}

/* ---- Sentinels ---- */

inline beginCommit() {
  d_step {
    newest++;
    NOW.leaderEpoch = lastEpoch;
    NOW.epoch = history[newest - 1].epoch;
    NOW.master = history[newest - 1].master;
    NOW.isMasterRunning = history[newest - 1].isMasterRunning;
    NOW.copies = history[newest - 1].copies;
    NOW.members = history[newest - 1].members;
    NOW.recorded = history[newest - 1].recorded
  }
}

/* FailoverStateMachine.onOtherCommit, or a later leader that does not adopt the proposal */
inline endElection() {
  isElecting = false;
  answers = 0
}

inline appoint() {
  NOW.epoch = lastEpoch;
  NOW.master = copy;
  NOW.isMasterRunning = true;
  NOW.members = NOW.members | ONLY(copy);
  NOW.recorded = NOW.recorded | ONLY(copy)
}

#define IS_KNOWN_TO_MASTER (NOW.isMasterRunning && known[NOW.master] == newest)

inline commit() {
  newest <= COMMITS;
  if
  :: MAY_ELECT -> /* a failover */
    CHOOSE(copy, answers);
    beginCommit();
    appoint();
    endElection()
  :: NOW.isMasterRunning -> /* a handover, or a reappointment without a fence */
    CHOOSE(copy, NOW.members);
    lastEpoch++;
    promised[NOW.master] = (copy == NOW.master -> promised[NOW.master] : lastEpoch);
    beginCommit();
    appoint();
    endElection()
  :: CHOOSE(copy, NOW.members & ~NOW.recorded); /* Reconciler.recordProcesses */
    beginCommit();
    NOW.recorded = NOW.recorded | ONLY(copy);
#ifndef RECORDS_DURING_ELECTION
    endElection()
#endif
  :: CHOOSE(copy, 7 & ~NOW.members); /* a learner joins or leaves; CopyPlacement */
    beginCommit();
    NOW.copies = NOW.copies ^ ONLY(copy);
    endElection()
  :: IS_KNOWN_TO_MASTER && OTHERS(NOW.master) != 0 -> /* VoterChanges */
    CHOOSE(copy, OTHERS(NOW.master));
    beginCommit();
    NOW.copies = NOW.copies & ~(NOW.members & ONLY(copy));
    NOW.members = NOW.members ^ ONLY(copy);
    NOW.recorded = NOW.recorded & ~ONLY(copy) | NOW.members & ONLY(copy);
    endElection()
  :: else
  fi
}

init {
  atomic {
    history[1].copies = (1 << COPIES) - 1;
    history[1].epoch = 1;
    history[1].isMasterRunning = true;
    history[1].members = history[1].copies;
    history[1].recorded = history[1].copies;
    for (i : 0 .. 2) {
      known[i] = 1;
      promised[i] = 1
    }
    i = 0
  }
end:
  do
  :: atomic {
      if
      :: grant()
      :: endPromise()
      :: deliverTopology()
      :: restart()
      :: !isElecting -> isElecting = true; lastEpoch++
      :: fence()
      :: commit()
      fi;
      isOldMasterStopped = IS_SAFE(0) && IS_SAFE(1) && IS_SAFE(2);
      assert(isOldMasterStopped);
      copy = 0;
      other = 0;
      i = 0
    }
  od
}
