# Alerts for one installation of Zvonok. `manual` names the page and section that says what to do.
# critical: people cannot work, or money is at stake. warning: look at it within the working day.
groups:
  - name: services
    rules:
      - alert: ServiceDown
        expr: max by (service) (up{job="zvonok"}) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No copy of {{ $labels.service }} answers."
          manual: watching.md#a-service-is-down

      - alert: CopyDown
        expr: up{job="zvonok"} == 0 and on (service) max by (service) (up{job="zvonok"}) == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The copy of {{ $labels.service }} at {{ $labels.instance }} does not answer."
          manual: watching.md#a-service-is-down

      - alert: ServiceNotReady
        expr: zvonok_check_ok{check=~"database|broker|outbox"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} at {{ $labels.instance }} fails its check «{{ $labels.check }}»."
          manual: watching.md#a-check-fails

      - alert: CheckFailing
        # `history`, `standby` and `catching up` have alerts of their own.
        expr: min by (service, check) (zvonok_check_ok{check!~"database|broker|outbox|history|standby|catching up"}) == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} serves, but fails its check «{{ $labels.check }}»."
          manual: watching.md#a-check-fails

      - alert: RequestsFailing
        expr: |
          sum by (service) (increase(hb_requests_total{job="zvonok", http_response_status_code=~"5.."}[5m]))
            > 5 + 0.01 * sum by (service) (increase(hb_requests_total{job="zvonok"}[5m]))
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} answers requests with server errors."
          manual: watching.md#requests-fail

      - alert: DatabasePoolExhausted
        expr: sum by (service) (increase(zvonok_database_pool_exhausted_total[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Requests to {{ $labels.service }} wait in vain for a connection to the database."
          manual: watching.md#requests-fail

      - alert: RoundFailing
        expr: increase(zvonok_round_failures_total[5m]) > 0 and time() - zvonok_round_ended_timestamp_seconds > 300
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The work «{{ $labels.work }}» of {{ $labels.service }} fails every time."
          manual: watching.md#a-scheduled-job-fails-or-hangs

      # Copies take turns at an item, and a card payment that has failed once is shown for eleven minutes.
      - alert: RoundItemFailing
        expr: max by (service, work, item) (max_over_time(zvonok_round_failing_items[5m])) > 0
        for: 20m
        labels: { severity: warning }
        annotations:
          summary: "The work «{{ $labels.work }}» of {{ $labels.service }} keeps failing for {{ $labels.item }}."
          manual: watching.md#a-job-fails-for-one-school-or-item

      # The five minutes cover the age of the last scrape, which is longer than many a pause.
      - alert: RoundOverdue
        expr: |
          time() - zvonok_round_ended_timestamp_seconds > zvonok_round_pause_seconds + 300
            unless increase(zvonok_round_failures_total[5m]) > 0
        for: 2h
        labels: { severity: warning }
        annotations:
          summary: "The work «{{ $labels.work }}» of {{ $labels.service }} is two hours overdue."
          manual: watching.md#a-scheduled-job-fails-or-hangs

  - name: broker
    rules:
      - alert: BrokerNodeDown
        expr: up{job="rabbitmq"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The broker's node at {{ $labels.instance }} does not answer."
          manual: watching.md#a-node-of-the-broker-is-down

      - alert: BrokerConnectionsUnstable
        expr: sum by (service) (increase(zvonok_broker_connections_lost_total[10m])) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} keeps losing its connections to the broker."
          manual: watching.md#connections-to-the-broker-keep-breaking

      - alert: DeadLetters
        expr: max by (vhost, queue) (rabbitmq_detailed_queue_messages{queue=~"dead\\..+|unrouted"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Messages that nobody could handle lie in {{ $labels.queue }}."
          manual: watching.md#dead-letters

      - alert: QueueBacklog
        expr: max by (vhost, queue) (rabbitmq_detailed_queue_messages{queue!~"dead\\..+|unrouted|unheard"}) > 1000
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "More than 1000 messages have stood in {{ $labels.queue }} for half an hour."
          manual: watching.md#a-queue-does-not-empty

  - name: money
    rules:
      - alert: DatabaseWentBack
        expr: time() - (max by (service) (zvonok_database_went_back_timestamp_seconds) > 0) < 86400
        labels: { severity: critical }
        annotations:
          summary: "The database of {{ $labels.service }} went back in time: writes may be lost."
          manual: failover.md#the-database-went-back-in-time

      - alert: CatchingUpStuck
        expr: min by (service, owner) (zvonok_catching_up_states) > 0
        for: 2h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} has waited for states of {{ $labels.owner }} for two hours."
          manual: upgrading.md#catching-up

      - alert: RepublishingStuck
        expr: max by (service) (zvonok_republishing_due) == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} has not finished republishing its states for an hour."
          manual: failover.md#republishing-does-not-finish

      - alert: StandbyNotSynchronous
        expr: max(ledger_standby_not_synchronous) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Ledger's database has a standby that commits do not wait for."
          manual: failover.md#a-standby-is-not-synchronous

      # One alert for all services, which usually share a server.
      - alert: StandbyGone
        expr: count(min by (service) (zvonok_database_standbys) == 0 and max by (service) (max_over_time(zvonok_database_standbys[14d])) > 0)
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The database of {{ $value }} of the services has lost its last standby."
          manual: failover.md#the-standby-is-gone

      - alert: ShopTakesNoPayments
        expr: max(ledger_shops_unusable) > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} of the acquirer's shops take no payments: a secret is not accepted, or the shop is off or a test shop."
          manual: payments.md#a-shop-takes-no-payments

      - alert: BooksDiffer
        expr: max(ledger_books_differ) == 1
        labels: { severity: critical }
        annotations:
          summary: "A balance is not the sum of its movements."
          manual: failover.md#the-books-differ

      - alert: BooksNotVerified
        expr: time() - max(ledger_books_checked_timestamp_seconds) > 26 * 3600
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The books have not been verified for more than a day."
          manual: failover.md#the-books-were-not-verified

      - alert: SalesAndChargesDiffer
        expr: max(canteen_sale_differences) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Differences between sales and charges wait for the accountant."
          manual: failover.md#sales-and-charges-differ

      - alert: SalesNotCompared
        expr: time() - max(canteen_sales_compared_timestamp_seconds) > 26 * 3600
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "Sales and charges have not been compared for more than a day."
          manual: failover.md#sales-and-charges-were-not-compared

  - name: backups
    rules:
      - alert: BackupFailed
        expr: max by (service) (zvonok_backup_failed) == 1
        labels: { severity: warning }
        annotations:
          summary: "The last backup of {{ $labels.service }} failed."
          manual: backup.md#backing-up

      - alert: BackupOld
        expr: time() - max by (service) (zvonok_backup_success_timestamp_seconds) > 26 * 3600
        for: 1h
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} has no backup of the last day."
          manual: backup.md#backing-up

      - alert: DrillFailed
        expr: max by (service) (zvonok_drill_failed) == 1
        labels: { severity: warning }
        annotations:
          summary: "The newest backup of {{ $labels.service }} did not pass the drill."
          manual: backup.md#the-drill

      - alert: DrillOld
        expr: time() - max by (service) (zvonok_drill_success_timestamp_seconds) > 8 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "No backup of {{ $labels.service }} has passed the drill for eight days."
          manual: backup.md#the-drill

  # Identity serves what zvonok-watch finds every five minutes.
  - name: machine
    rules:
      - alert: ProxyDown
        expr: max(zvonok_machine_check_failed{check="proxy"}) == 1
        for: 7m
        labels: { severity: critical }
        annotations:
          summary: The proxy does not serve the pages.
          manual: machine.md#the-proxy-is-down

      - alert: DiskFilling
        expr: max(zvonok_machine_check_failed{check="disk"}) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: A disk has less than 15 % of its space or inodes free.
          manual: machine.md#a-disk-is-filling

      - alert: DiskFull
        expr: min(zvonok_disk_free_ratio) < 0.05 and max(zvonok_machine_check_failed{check="disk"}) == 1
        labels: { severity: critical }
        annotations:
          summary: A disk has less than 5 % of its space or inodes free.
          manual: machine.md#a-disk-is-filling

      - alert: CertificateEnding
        expr: max(zvonok_machine_check_failed{check="certificate"}) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The certificate has not been renewed, and ends soon.
          manual: machine.md#the-certificate-is-ending

      - alert: CertificateLastDay
        expr: min(zvonok_certificate_end_timestamp_seconds > 0) - time() < 86400
        labels: { severity: critical }
        annotations:
          summary: The certificate ends within a day, or has ended.
          manual: machine.md#the-certificate-is-ending

      - alert: RemoteBackupMissing
        expr: max(zvonok_machine_check_failed{check="remote"}) == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The last backups or the keys have not left the machine, so it cannot be rebuilt.
          manual: off-site.md#when-copying-fails

      - alert: WalArchiveFailing
        expr: max(zvonok_machine_check_failed{check="archive"}) == 1
        for: 7m
        labels: { severity: critical }
        annotations:
          summary: The WAL archive cannot restore the present.
          manual: backup.md#when-archiving-fails

      - alert: MachineNotWatched
        expr: time() - max(zvonok_machine_checked_timestamp_seconds) > 900
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: zvonok-watch does not run, so proxy, disks, certificate and copies are not watched.
          manual: machine.md#the-checks-do-not-run

  - name: sales
    rules:
      - alert: SalesUnanswered
        expr: |
          sum(increase(canteen_till_sales_total{outcome="unanswered"}[5m]))
            > 2 + 0.05 * sum(increase(canteen_till_sales_total[5m]))
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Tills cannot sell, because Ledger does not answer in time.
          manual: watching.md#sales-get-no-answer

      - alert: SalesPending
        expr: max(canteen_pending_sale_age_seconds) > 600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A sale has waited for Ledger for more than ten minutes.
          manual: watching.md#sales-get-no-answer

  - name: gates
    rules:
      # Readings of the last hour, for each device in service and over all copies of Access.
      - record: device:access_readings:increase1h
        expr: |
          sum by (device) (increase(access_device_readings_total[1h]))
            * on (device) group_left (school) (min by (device, school) (access_device_in_service) == 1)

      # Devices send nothing while nobody passes. The same hour of last week tells an exit in the morning from a broken gate,
      # and the school's other devices tell a holiday.
      - alert: GateSilent
        expr: |
          device:access_readings:increase1h == 0
            and device:access_readings:increase1h offset 1w >= 20
            and on (school) sum by (school) (device:access_readings:increase1h) >= 20
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The device {{ $labels.device }} has sent nothing for an hour in which it is usually busy."
          manual: watching.md#a-gate-is-silent

      - alert: SchoolSilent
        expr: min by (school) (access_school_silent) == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "All entrances of the school {{ $labels.school }} are silent on a school day."
          manual: watching.md#a-gate-is-silent

      # Whoever buys lunch has come in before.
      - alert: AllGatesSilent
        expr: |
          sum(increase(access_device_readings_total[12h])) == 0
            and max(access_device_in_service) == 1
            and sum(increase(canteen_till_sales_total[1h])) >= 20
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: Tills sell, but no device has sent a reading for twelve hours.
          manual: watching.md#a-gate-is-silent

      - alert: ReadingsUnreadable
        expr: sum by (device) (increase(access_unreadable_messages_total[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: "The device {{ $labels.device }} sends what Access cannot read."
          manual: watching.md#readings-cannot-be-read

  - name: letters
    rules:
      - alert: LettersLate
        expr: max(notifier_letter_delay_seconds) > 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: A letter has been due for more than an hour.
          manual: watching.md#e-mails-do-not-go-out

      - alert: LettersPaused
        expr: max(notifier_letter_kinds_paused) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The mail relay has blocked the school's letters; they are kept and pause.
          manual: mail.md#when-the-relay-refuses

      - alert: LettersOverQuota
        expr: max(notifier_letters_over_quota) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Letters wait because the daily quota is used up.
          manual: mail.md#daily-quota

      - alert: LettersBounce
        expr: max(notifier_bounces_of_sender) >= 5
        labels: { severity: warning }
        annotations:
          summary: Letters come back as spam, or because of the sender's DNS records or rate.
          manual: mail.md#bounces

      - alert: LettersRefused
        expr: |
          sum(increase(notifier_letter_attempts_total{outcome="refused"}[1h]))
            > 10 + 0.1 * sum(increase(notifier_letter_attempts_total[1h]))
        labels: { severity: warning }
        annotations:
          summary: The mail relay refuses more than a tenth of the letters for good.
          manual: watching.md#e-mails-do-not-go-out
