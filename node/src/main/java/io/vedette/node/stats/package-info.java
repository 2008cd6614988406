/**
 * What a copy counts, and the form in which its parts tell of themselves: INFO, metrics and pages
 * show the same.
 */
package io.vedette.node.stats;
