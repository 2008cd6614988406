/** The directives of a standalone server, which several subsystems read. */
package io.vedette.node.settings;
