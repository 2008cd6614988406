/*
 * Models the voters, the elections and the empty sentinels of one shard under "confirm-writes
 * in-sync". FailoverModelTest checks it with spin. Comments name the Java code that a rule mirrors.
 *
 * The model has no clocks and no messages. A process that is stopped or unreachable takes no step:
 * any two sentinels may decide, any set of copies may answer a fence, and a topology reaches a node
 * late or never. A restart, a resync and a confirmed write are one step each. So is an election,
 * unless it is interrupted between its fence and its commit. The assertions are in judge() and
 * checkSafety(). During an interrupted election, the old master may have the write in flight.
 *
 * These events each use up one of the FAULTS:
 *   - a copy restarts after a shutdown or crash, after a power failure, or with an empty directory;
 *   - one of three equal sentinels starts to miss commits;
 *   - a sentinel restarts with an empty directory (at most once);
 *   - the copy that an election selects has priority 0;
 *   - a leader is interrupted after it has selected the successor of a running master;
 *   - the sentinels replace a running master, or exclude replicas that are in sync.
 *
 * These switches restore a faulty rule:
 *   ADOPT_FROM_ONE_PEER  an empty sentinel adopts the topology of any one peer
 *   WAIT_FOR_ALL_COPIES  an election without half of the voters trusted needs every copy
 *   NO_JOINT_STEP        the voters change in one commit
 *   NO_DISTRUST          replicas stay trusted after a recovery from the nodes
 *   VOTES_EXPIRE         voters resume their lease grants without a commit
 *   FENCE_ALL_AT_ONCE    replicas are fenced before an isolated master has answered its fence
 *   FENCE_KEEPS_LEASE    an isolated master keeps its lease at the fence
 *   WAITS_IGNORE_LEASE   a master without a lease confirms the write in flight
 *
 * SORT_COPIES makes the search faster, but renumbers the copies between the steps of a trail.
 *
 * To read a counterexample, run this in a copy of this directory:
 *   spin -DNO_DISTRUST -a failover.pml && gcc -o pan pan.c && ./pan
 *   spin -DNO_DISTRUST -t failover.pml
 */
#ifndef COPIES
#define COPIES 3
#endif
#ifndef FAULTS
#define FAULTS 4
#endif

/* A set of copies is a bit mask. */
#define ALL ((1 << COPIES) - 1)
#define ONLY(c) (1 << (c))
#define HAS(set, c) (((set) >> (c)) & 1)
#define COUNT(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2))
#define WHERE(test) (test(0) | (test(1) << 1) | (test(2) << 2))
#define IS_MAJORITY(set, of) (2 * COUNT((set) & (of)) > COUNT(of))
#define IS_HALF(set, of) (2 * COUNT((set) & (of)) >= COUNT(of))
#define MAX(a, b) ((a) > (b) -> (a) : (b))

/* Shard and Voters */
typedef Topology {
  byte epoch;
  byte master;
  byte isMasterRunning; /* the appointed process has not restarted */
  byte voters;
  byte next;            /* empty unless a change is in progress */
  byte trusted          /* ReplicationProgress.isTrusted, if a process is recorded once in sync */
}

/* The committed topologies that some process still has, oldest first. A version is an index. */
#define NONE 0
#define MAX_VERSIONS 8
Topology history[MAX_VERSIONS];
byte newest = 1;
byte lastEpoch = 1;

/* The version in each sentinel's journal. Sentinels are interchangeable, so this stays sorted. */
byte journal[3] = 1;
#define NO_SENTINEL 3
bool hasSentinelFailed;
byte offered; /* the newest version that all nodes have reported to the empty sentinel */

/* An interrupted failover, which any later leader may complete until something else commits. */
bool isInterrupted;
bool isVoteUnsettled; /* false if the master is only isolated from its replicas */
byte successor; /* a set: the selected copy, until it restarts */

/* A copy has no data, the initial data, or also the one write that the model follows. */
#define EMPTY 0
#define INITIAL 1
#define WRITTEN 2
byte data[3];
byte dataEpoch[3];
byte promised[3];
byte known[3];       /* the version that the node has stored as a master */
byte intact = ALL;   /* processes that have been master or have caught up with one */
byte fsynced;        /* copies that cannot lose the write in a power failure */

byte writeEpoch;        /* 0 until the write is acknowledged */
bool isAfterCheckpoint; /* the write is newer than the change of voters that its master knows */
byte acknowledged = INITIAL;
byte faults;

/* Working variables of one step. They are zero between steps. */
mtype = { TRUSTED_HALF, FSYNCED, ALL_COPIES, TIMED_OUT, WAIT };
mtype verdict;
Topology draft;
byte base, bystander, copy, source, chosen, synced, best, i, j;
short usedEpochs;
bool keepsAcknowledgedWrites, electsWithMajority;

#define VIEW(c) history[known[c]]
#define IS_MASTER(c) (VIEW(c).master == (c) && VIEW(c).isMasterRunning)
#define IS_UNFENCED(c) (promised[c] == VIEW(c).epoch)
#define GRANTS(s, c) (history[journal[s]].epoch == VIEW(c).epoch)
#ifdef VOTES_EXPIRE
#define IS_SUSPENDED false
#else
#define IS_SUSPENDED isVoteUnsettled /* FailoverVotes */
#endif
#define HAS_LEASE(c) (!IS_SUSPENDED && GRANTS(0, c) + GRANTS(1, c) + GRANTS(2, c) >= 2)
#define SERVES(c) (IS_MASTER(c) && IS_UNFENCED(c) && HAS_LEASE(c))

#define POSITION(c) (3 * dataEpoch[c] + data[c])
#define HAS_OWN_AOF(c) (dataEpoch[c] > 0)
#define HAS_ACKNOWLEDGED(c) (data[c] >= acknowledged)
#define IS_SYNCED(c) (HAS(intact, c) && dataEpoch[c] >= draft.epoch)
#define IS_HOLDER(c) (HAS(intact, c) && dataEpoch[c] == dataEpoch[copy] && data[c] == WRITTEN)
#define IS_BEST(c) (POSITION(c) == best)

inline assign(to, from) {
  to.epoch = from.epoch;
  to.master = from.master;
  to.isMasterRunning = from.isMasterRunning;
  to.voters = from.voters;
  to.next = from.next;
  to.trusted = from.trusted
}

inline chooseCopy(among) {
  if
  :: HAS(among, 0) -> copy = 0
  :: HAS(among, 1) -> copy = 1
  :: HAS(among, 2) -> copy = 2
  fi
}

/* Chooses a set of copies that is not empty and passes the test. Blocks if there is none. */
#define CHOICE(set, test) :: (set) <= ALL && test(set) -> chosen = set
#define CHOOSE_SET(test) if CHOICE(1, test) CHOICE(2, test) CHOICE(3, test) CHOICE(4, test) \
  CHOICE(5, test) CHOICE(6, test) CHOICE(7, test) fi

#include "copies.pml"

/* ---- Decisions of the sentinels ---- */

/* VoteLedger: two sentinels with a topology decide, and the newer of their topologies counts. */
inline chooseMajority() {
  if
  :: journal[1] != NONE -> bystander = 0; base = journal[2]
  :: journal[0] != NONE && journal[0] < journal[1] -> bystander = 1; base = journal[2]
  :: journal[0] != NONE && journal[1] < journal[2] -> bystander = 2; base = journal[1]
  fi;
  d_step { assign(draft, history[base]) }
}

/* Shard.withUntrustedReplicas */
inline distrustReplicas() {
  draft.trusted = (draft.isMasterRunning -> ALL : draft.trusted) & ONLY(draft.master)
}

/* Voters.changed */
inline finishChange() {
  draft.voters = draft.next;
  draft.next = 0;
  draft.trusted = (draft.trusted | synced) & draft.voters
}

#define IS_EXCLUSION(set) (((set) & ~draft.voters) == 0 \
  && (faults < FAULTS || (draft.voters & ~(set) & synced) == 0))
#define IS_READMISSION(set) \
  ((draft.voters & ~(set)) == 0 && ((set) & ~draft.voters & ~synced) == 0)
#define IS_CHANGE(set) (draft.next == 0 && (set) != draft.voters && HAS(set, copy) \
  && IS_MAJORITY(synced, set) && (IS_EXCLUSION(set) || IS_READMISSION(set)))

/* VoterChanges.next */
inline changeVoters() {
  copy = draft.master;
  synced = WHERE(IS_SYNCED);
  if
  :: CHOOSE_SET(IS_CHANGE);
    faults = faults + ((draft.voters & ~chosen & synced) != 0);
    draft.next = chosen;
#ifdef NO_JOINT_STEP
    finishChange()
#endif
  :: draft.next != 0 &&
      ((draft.voters & ~draft.next & synced) != 0 || !IS_MAJORITY(synced, draft.next)) ->
    draft.next = 0
  :: draft.next != 0 && known[copy] == base && (data[copy] < WRITTEN || isAfterCheckpoint) ->
    finishChange()
  :: draft.next != 0 && known[copy] == base && data[copy] == WRITTEN && !isAfterCheckpoint &&
      IS_MAJORITY(WHERE(IS_HOLDER), draft.next) ->
    /* Checkpoint.ofNextVoters: just enough replicas fsync, and for an exclusion the master too. */
    chosen = WHERE(IS_HOLDER) & draft.next & ~ONLY(copy);
    if
    :: COUNT(chosen) == 2 -> chosen = chosen & (chosen - 1)
    :: COUNT(chosen) == 2 -> chosen = chosen & ~(chosen - 1)
    :: else
    fi;
    fsynced = fsynced | chosen | (((draft.voters & ~draft.next) != 0) << copy);
    finishChange()
  :: else -> goto done
  fi
}

inline findBest(among) {
  best = 0;
  for (i : 0 .. COPIES - 1) {
    best = (HAS(among, i) -> MAX(best, POSITION(i)) : best)
  }
}

#define OWN_DATA (chosen & WHERE(HAS_OWN_AOF))
#define HAS_OWN_DATA_OF_HALF IS_HALF(OWN_DATA, draft.voters)
#define HAS_OWN_DATA_OF_MAJORITY IS_MAJORITY(OWN_DATA, draft.voters)
#define IS_MAJORITY_BACK \
  (HAS_OWN_DATA_OF_MAJORITY || HAS_OWN_DATA_OF_HALF && IS_MAJORITY(chosen, ALL))
#define IS_AHEAD(c) (data[c] != EMPTY && POSITION(c) > best)
#define IS_EXCLUDED_COPY_AHEAD ((chosen & ~draft.voters & WHERE(IS_AHEAD)) != 0)

/* FenceQuorum.judge for the answers of the chosen copies, after all waiting times have passed. */
inline judge() {
  findBest(chosen & draft.voters);
  if
  :: IS_HALF(chosen & draft.trusted, draft.voters) -> verdict = TRUSTED_HALF
#ifdef WAIT_FOR_ALL_COPIES
  :: else -> verdict = (chosen == ALL && !IS_EXCLUDED_COPY_AHEAD -> ALL_COPIES : WAIT)
#else
  :: else ->
    verdict =
      (COUNT(draft.voters) == 1 && HAS_OWN_DATA_OF_MAJORITY &&
        dataEpoch[draft.master] >= draft.epoch -> FSYNCED :
      (chosen == ALL && (HAS_OWN_DATA_OF_HALF || !IS_EXCLUDED_COPY_AHEAD) -> ALL_COPIES :
      (IS_MAJORITY_BACK -> TIMED_OUT : WAIT)))
#endif
  fi;
  /* Progress: a majority of the voters on their own directories never has to wait. */
  electsWithMajority = verdict != WAIT || !HAS_OWN_DATA_OF_MAJORITY;
  assert(electsWithMajority)
}

/* MasterSelection.select: the copy with the most data, and among equal ones a voter. */
inline selectMaster() {
  d_step {
    j = (verdict == TRUSTED_HALF -> chosen & draft.voters : chosen);
    findBest(j);
    j = j & WHERE(IS_BEST);
    j = ((j & draft.voters) != 0 -> j & draft.voters : j)
  }
  chooseCopy(j)
}

/*
 * MasterSelection.catchUp: the selected copy has priority 0, so another one takes its data before
 * the next election. MasterSelection.newest passes over a source without a vote if it can. Otherwise
 * a sole voter that has lost its writes could catch up, and then count as FSYNCED.
 */
#define IS_BEHIND(c) (POSITION(c) < best)

inline catchUpFromSelected() {
  faults + draft.isMasterRunning < FAULTS && (chosen & WHERE(IS_BEHIND)) != 0 &&
    (HAS(draft.voters, copy) || !HAS_OWN_DATA_OF_HALF);
  source = copy;
  chooseCopy(chosen & WHERE(IS_BEHIND));
  d_step {
    printf("copy %d catches up with the fenced copy %d\n", copy, source);
    faults++;
    copyData();
    promised[copy] = MAX(promised[copy], dataEpoch[copy]);
    normalize()
  }
}

/* MasterSelection.knownLoss */
#define REPORTS_LOSS (verdict == ALL_COPIES && !HAS(chosen & draft.trusted, draft.master))

/*
 * Safety: the new master has the acknowledged data, or a loss is reported. An election that all
 * copies answer may report one only if none of them has the data. The report can be missing if a
 * sentinel has also lost its journal, and with it the last record of the write's holders.
 */
inline checkSafety() {
  printf("the set %d answers: %e elects copy %d\n", chosen, verdict, copy);
  keepsAcknowledgedWrites = HAS_ACKNOWLEDGED(copy) || verdict == TIMED_OUT ||
    (REPORTS_LOSS || hasSentinelFailed) && (WHERE(HAS_ACKNOWLEDGED) & ALL) == 0;
  assert(keepsAcknowledgedWrites)
}

/* CopyRoleController.onFence */
inline fence() {
  faults = faults + draft.isMasterRunning;
  lastEpoch++;
  for (i : 0 .. COPIES - 1) {
    promised[i] = (HAS(chosen, i) -> lastEpoch : promised[i])
  }
}

/* Selected.appoint */
inline appoint() {
  acknowledged = (HAS_ACKNOWLEDGED(copy) -> acknowledged : data[copy]);
  draft.epoch = lastEpoch;
  draft.master = copy;
  draft.isMasterRunning = true;
  if
  :: !HAS(draft.voters, copy) || draft.next != 0 && !HAS(draft.next, copy) ->
    draft.next = 0;
    draft.voters = draft.voters | ONLY(copy);
    draft.trusted = draft.trusted | ONLY(copy)
  :: else
  fi;
  if
  :: verdict == TRUSTED_HALF
  :: else -> distrustReplicas()
  fi
}

/* Only a running master can write behind a fence, and only if a fault is left for a restart. */
inline interruptFailover() {
  draft.isMasterRunning && verdict == TRUSTED_HALF && faults + 2 < FAULTS && journal[0] == newest;
  isInterrupted = true;
  if
  :: isVoteUnsettled = true
#ifdef FENCE_ALL_AT_ONCE
  :: skip /* the isolated master gets its fence just before the commit */
#else
  :: chosen = chosen | ONLY(draft.master) /* FailoverStateMachine under ISOLATION */
#endif
  fi;
  d_step {
    printf("the leader is interrupted\n");
    fence();
    faults++;
    successor = ONLY(copy);
    normalize()
  }
}

/* Leader.advance adopts the proposal without another fence. */
inline completeFailover() {
  chooseCopy(successor);
  d_step {
    verdict = TRUSTED_HALF;
    checkSafety();
    lastEpoch++;
    appoint()
  }
}

/* A failover fences every copy but the appointed process. */
#define CAN_ANSWER(set) (!draft.isMasterRunning || !HAS(set, draft.master))

inline elect() {
  CHOOSE_SET(CAN_ANSWER);
  d_step { judge() }
  if
  :: verdict == WAIT || draft.isMasterRunning && faults == FAULTS -> goto done
  :: else -> selectMaster()
  fi;
  if
  :: catchUpFromSelected(); goto done
  :: skip
  fi;
  d_step { checkSafety() }
  /* The commit is skipped if the state after it would be IS_SETTLED. */
  if
  :: faults + draft.isMasterRunning == FAULTS && journal[0] == journal[2] -> goto done
  :: else
  fi;
  if
  :: interruptFailover(); goto done
  :: d_step { fence(); appoint() }
  fi
}

/* ---- Sentinels that are empty or behind (TopologyRecovery) ---- */

#define NEWEST_ON_NODES MAX(known[0], MAX(known[1], known[2]))

inline loseJournal() {
  faults < FAULTS && !hasSentinelFailed;
  faults++;
  hasSentinelFailed = true;
  printf("a sentinel restarts empty\n");
  if
  :: journal[2] = NONE
  :: journal[1] < journal[2] -> journal[1] = NONE
  :: journal[0] < journal[1] -> journal[0] = NONE
  fi
}

inline catchUp() {
  if
  :: journal[0] < journal[2] -> journal[0] = journal[2] /* an empty one has heard both peers */
  :: journal[1] < journal[2] -> journal[1] = journal[2]
#ifdef ADOPT_FROM_ONE_PEER
  :: journal[0] < journal[1] -> journal[0] = journal[1]
#else
  :: journal[0] != NONE && journal[0] < journal[1] -> journal[0] = journal[1]
#endif
  :: journal[1] < NEWEST_ON_NODES -> journal[1] = NEWEST_ON_NODES
  fi
}

/* The nodes can receive newer topologies between their reports and the recovery. */
inline hearAllNodes() {
  journal[0] == NONE && offered == NONE;
  d_step {
    /* A replica has stored at least the first version of its data's epoch. */
    j = MAX(dataEpoch[0], MAX(dataEpoch[1], dataEpoch[2]));
    offered = NEWEST_ON_NODES;
    do
    :: offered < newest && history[offered].epoch < j -> offered++
    :: else -> break
    od;
    j = 0
  }
}

/* The empty sentinel votes for a peer that is not behind the nodes. */
inline recoverFromNodes() {
  if
  :: offered != NONE && journal[1] >= offered -> bystander = 2; base = journal[1]
  :: offered != NONE && journal[2] >= offered -> bystander = 1; base = journal[2]
  fi;
  d_step {
    printf("the sentinels recover from the nodes\n");
    assign(draft, history[base]);
    lastEpoch++;
    draft.epoch = lastEpoch;
#ifndef NO_DISTRUST
    distrustReplicas()
#endif
  }
}

/* ---- Steps ---- */

/* A sentinel may start to miss commits if a fault is left for the loss of another's journal. */
inline chooseBystander() {
  if
  :: journal[0] == journal[2] -> bystander = NO_SENTINEL
  :: journal[0] == journal[2] && !hasSentinelFailed && faults + 1 < FAULTS ->
    faults++;
    printf("a sentinel starts to miss commits\n")
  :: else
  fi
}

inline commit() {
  isVoteUnsettled = false;
  isInterrupted = false;
  successor = 0;
  newest++;
  assert(newest + 1 < MAX_VERSIONS);
  assign(history[newest], draft);
  for (i : 0 .. 2) {
    journal[i] = (i == bystander -> journal[i] : newest)
  }
  printf("commit: epoch %d, master %d, voters %d, next %d\n",
    draft.epoch, draft.master, draft.voters, draft.next)
}

#include "normalize.pml"

inline clearWorkingVariables() {
  assign(draft, history[NONE]);
  verdict = 0; base = 0; bystander = 0; copy = 0; source = 0; chosen = 0; synced = 0; best = 0;
  i = 0; j = 0; keepsAcknowledgedWrites = false; electsWithMajority = false
}

/* The faults are used up and the master runs, so no election can follow. */
#define IS_SETTLED \
  (faults == FAULTS && journal[1] == newest && history[newest].isMasterRunning && successor == 0)

init {
  d_step {
    history[1].epoch = 1;
    history[1].isMasterRunning = true;
    history[1].voters = ALL;
    history[1].trusted = ALL;
    for (i : 0 .. COPIES - 1) {
      data[i] = INITIAL; dataEpoch[i] = 1; promised[i] = 1
    }
    known[0] = 1;
    i = 0
  }
end:
  do
  :: atomic {
      !IS_SETTLED;
      if
      :: write()
      :: replicate()
      :: deliverTopology()
      :: catchUp()
      :: hearAllNodes()
      :: if
        :: chooseMajority();
          if
          :: SERVES(draft.master) && VIEW(draft.master).epoch == draft.epoch -> changeVoters()
          :: elect()
          :: completeFailover()
          :: isInterrupted /* a commit that changes nothing */
          fi
        :: recoverFromNodes()
        fi;
        chooseBystander();
        d_step { commit() }
      :: loseJournal()
      :: restartCopy()
      fi;
      d_step { normalize() }
done: skip;
      d_step { clearWorkingVariables() }
    }
  od
}
