"""Celery: priorities, several queues, results, retries, tasks for later, and one whose worker dies over it.

celery_jobs.py PORT
"""
import logging
import os
import subprocess
import sys
import time

from celery import Celery

PORT = sys.argv[1] if __name__ == '__main__' else os.environ['CELERY_PORT']
URL = 'redis://127.0.0.1:%s/0' % PORT
PATIENCE_S = 100
# A task whose worker is silent for so long goes to the next one.
VISIBLE_S = 1

app = Celery('celery_jobs', broker=URL, backend=URL)
QUEUES = ['celery', 'images', 'billing']
app.conf.task_default_queue = QUEUES[0]
app.conf.broker_transport_options = {'visibility_timeout': VISIBLE_S}
app.conf.task_acks_late = True
app.conf.worker_prefetch_multiplier = 1


@app.task
def add(x, y):
    return x + y


@app.task(bind=True, max_retries=3)
def flaky(self):
    if self.request.retries < 2:
        raise self.retry(countdown=0)
    return self.request.retries


@app.task
def once_deadly(marker):
    """Kills the first worker that gets it."""
    if app.backend.client.incr(marker) == 1:
        os.kill(os.getpid(), 9)
    return 'survived'


def worker():
    return subprocess.Popen(
        [sys.executable, '-B', '-m', 'celery', '-A', 'celery_jobs', 'worker', '--pool=solo',
         '-Q', ','.join(QUEUES), '--without-gossip', '--without-mingle', '--loglevel=WARNING'],
        cwd=os.path.dirname(os.path.abspath(__file__)), env={**os.environ, 'CELERY_PORT': PORT})


def main():
    first = worker()
    second = None
    try:
        sums = [add.apply_async((i, i), queue=QUEUES[i % 3], priority=i) for i in range(10)]
        assert [each.get(timeout=PATIENCE_S) for each in sums] == [2 * i for i in range(10)]
        retries = flaky.delay().get(timeout=PATIENCE_S)
        later = add.apply_async((1, 2), countdown=0.5).get(timeout=PATIENCE_S)
        deadly = once_deadly.delay('deadly')
        first.wait(PATIENCE_S)
        time.sleep(VISIBLE_S)
        second = worker()
        print('%d sums, %d retries, later %d, %s'
              % (len(sums), retries, later, deadly.get(timeout=PATIENCE_S)))
    finally:
        for each in filter(None, (first, second)):
            each.kill()
            each.wait()


if __name__ == '__main__':
    main()
