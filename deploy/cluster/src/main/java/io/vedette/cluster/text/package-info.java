/** Plain-text table output: {@link io.vedette.cluster.text.TextTable}. */
package io.vedette.cluster.text;
