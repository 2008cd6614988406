/** How a copy makes ready for the end of its process. */
package io.vedette.node.subsystem.shutdown;
