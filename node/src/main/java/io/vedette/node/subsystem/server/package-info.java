/** INFO, CONFIG, COMMAND, TIME, SHUTDOWN: what is asked of the server as a whole. */
package io.vedette.node.subsystem.server;
