package io.vedette.tests.application;

import io.vedette.client.Address;
import java.util.List;

/**
 * The replicated database that an application uses.
 *
 * @param at a server or a proxy
 * @param copies locates a master and its replica: their two ports, or the shard's name and the
 *     sentinels' ports
 * @param prefix the prefix of all keys; a hash tag in it keeps them on one shard
 */
record ApplicationDatabase(Address at, List<String> copies, String prefix) {}
