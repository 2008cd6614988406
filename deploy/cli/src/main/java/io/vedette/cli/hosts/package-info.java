/** What the hosts of a cluster need, written before any of them runs. Pure but for the writer. */
package io.vedette.cli.hosts;
