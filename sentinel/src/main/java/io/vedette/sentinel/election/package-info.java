/**
 * Leader election among sentinels, with at most one leader per epoch. Start with {@link
 * io.vedette.sentinel.election.Election}, the state machine; {@link
 * io.vedette.sentinel.election.Candidacy} is one attempt to be elected.
 */
package io.vedette.sentinel.election;
