/** What sentinels want of a copy in a cluster, and how proxies reach its master. */
package io.vedette.node.subsystem.control;
