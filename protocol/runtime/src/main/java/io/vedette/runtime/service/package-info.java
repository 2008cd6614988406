/** How a process that stands in for one of Redis's is run as a service of its machine. */
package io.vedette.runtime.service;
