/** The faults that drills inject: by signals, by commands to a node, or through the sentinels. */
package io.vedette.drill.fault;
