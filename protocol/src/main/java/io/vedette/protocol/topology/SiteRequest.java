package io.vedette.protocol.topology;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An operator's request to change the role of a site, as in {@code SENTINEL STANDBY}.
 *
 * @param term the term that the operator has seen. The request ends with it, so a repeated request
 *     cannot undo a later promotion.
 * @param untilMs a promotion applies no cut after this time
 * @param minMs the time up to which the operator was promised the writes. A promotion gives up the
 *     archive only if the standby has reached it.
 */
public record SiteRequest(Kind kind, long term, long untilMs, long minMs) {
  /** The value of {@code untilMs} for the newest cut. */
  public static final long LATEST = Long.MAX_VALUE;

  public static final Refusal USAGE =
      Refusal.of(
          ErrorCode.ERR,
          "SENTINEL STANDBY takes SWITCHOVER, PROMOTE, PROMOTE-PARTIAL, PROMOTE-MISSING-KEYS,"
              + " REJOIN or FORGET, the current"
              + " site_term, and optionally two Unix times in milliseconds; use 'vedette standby'");

  /** What the operator asks for. */
  public enum Kind {
    SWITCHOVER,
    PROMOTE,
    /** A promotion that also accepts shards which are not at one cut. */
    PROMOTE_PARTIAL,
    /** A partial promotion that also gives up the keys of a half-applied reshard. */
    PROMOTE_MISSING_KEYS,
    REJOIN,
    /** Makes a primary forget the standbys that no longer report. */
    FORGET
  }

  /** Creates a request for the newest cut, which promises nothing. */
  public SiteRequest(Kind kind, long term) {
    this(kind, term, LATEST, 0);
  }

  /** Parses the result of {@link #arguments}; empty if it is malformed. */
  public static Optional<SiteRequest> parse(List<String> arguments) {
    try {
      return arguments.size() < 2 || arguments.size() > 4
          ? Optional.empty()
          : Optional.of(
              new SiteRequest(
                  Kind.valueOf(arguments.getFirst().toUpperCase(Locale.ROOT).replace('-', '_')),
                  Long.parseLong(arguments.get(1)),
                  arguments.size() > 2 ? Long.parseLong(arguments.get(2)) : LATEST,
                  arguments.size() > 3 ? Long.parseLong(arguments.get(3)) : 0));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  public List<String> arguments() {
    return List.of(
        kind.name().replace('_', '-'),
        Long.toString(term),
        Long.toString(untilMs),
        Long.toString(minMs));
  }

  public boolean isForced() {
    return kind == Kind.PROMOTE || allowsPartial();
  }

  public boolean allowsPartial() {
    return kind == Kind.PROMOTE_PARTIAL || kind == Kind.PROMOTE_MISSING_KEYS;
  }

  /** Returns why a site cannot carry out the request; null if it can. */
  public Refusal refusal(SiteState site) {
    SiteRole role = site.role();
    String reason = "";
    if (kind == Kind.FORGET) {
      reason =
          role == SiteRole.PRIMARY
              ? ""
              : "only a primary has standbys, but this cluster's role is " + role.text();
    } else if (role.ownsStreams()) {
      reason = "this cluster is already the primary, in term " + site.term();
    } else if (site.term() != term) {
      reason = "a site was promoted in the meantime (term " + site.term() + "); see the status";
    } else if (kind == Kind.REJOIN && role != SiteRole.FENCED) {
      reason = "only a fenced cluster can rejoin, but this cluster's role is " + role.text();
    } else if (kind == Kind.SWITCHOVER && !role.isFollowing() && role != SiteRole.PROMOTING) {
      reason = "only a standby can request a switchover, but this cluster's role is " + role.text();
    }
    return reason.isEmpty() ? null : Refusal.of(ErrorCode.ERR, reason);
  }
}
