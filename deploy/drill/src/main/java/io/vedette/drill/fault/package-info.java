/**
 * The faults that drills inject through signals, commands to a node or the sentinels.
 *
 * <p>Start with {@link io.vedette.drill.fault.MasterFault} and {@link
 * io.vedette.drill.fault.FaultInjector} for single-fault drills, and with {@link
 * io.vedette.drill.fault.FaultSchedule} and {@link io.vedette.drill.fault.FaultRunner} for the
 * chaos drill.
 */
package io.vedette.drill.fault;
