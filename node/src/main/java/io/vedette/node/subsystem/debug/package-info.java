/** DEBUG, and the reloads that it asks for. */
package io.vedette.node.subsystem.debug;
