/** A minimal JSON writer for machine-readable output; see {@link io.vedette.runtime.json.Json}. */
package io.vedette.runtime.json;
