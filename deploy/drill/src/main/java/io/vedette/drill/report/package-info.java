/**
 * The options and results of drills, and their output as text, JSON and HTML. Start with {@link
 * io.vedette.drill.report.DrillReport} or {@link io.vedette.drill.report.ChaosReport}.
 */
package io.vedette.drill.report;
