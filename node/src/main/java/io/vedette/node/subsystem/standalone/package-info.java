/** What a server without a cluster decides by its own configuration. */
package io.vedette.node.subsystem.standalone;
