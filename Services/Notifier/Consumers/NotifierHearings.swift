import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What Notifier listens to: everything that happens to a child, and who is who.
enum NotifierHearings {
    static func all(_ access: AccessLetters, _ homeDays: TellOfHomeDays) -> [Hearing] {
        [directory(homeDays), feed, letters(access)]
    }

    private static func directory(_ homeDays: TellOfHomeDays) -> Hearing {
        DirectoryParts.hearing(
            queue: "notifier.directory", groups: true,
            placed: { placed, tx, _ in
                try DueLetters.lookAgain(atGuardiansOf: placed.pupils, in: tx)
                try TellOfClassChanges.placesChanged(of: placed.pupils, now: Date(), in: tx)
                try homeDays.placesChanged(of: placed.pupils, now: Date(), in: tx)
            },
            daysChanged: { schools, tx, _ in
                try homeDays.calendarsChanged(at: schools, now: Date(), in: tx)
                try CourseMarks.follow(at: schools, now: Date(), in: tx)
            },
            rightsChanged: { people, tx, _ in
                try DueLetters.lookAgain(at: people, in: tx)
                LiveFeed.touch(people.map(LiveFeed.rights), in: tx)
            },
            afterBatch: { await LiveFeed.changes.tell($0) })
    }

    /// Copies compete: a letter is one by its identifier, whoever takes the command.
    private static func letters(_ access: AccessLetters) -> Hearing {
        Hearing(
            queue: "notifier.letters", exchange: .commands, order: .competing, prefetch: 100, batch: 50,
            afterBatch: { _ in UrgentLetters.asked.fire() },
            [
                .batch(SendAccessLetter.self) { commands, tx, _ in try access.take(commands.map(\.event), in: tx) },
                .batch(SendWarningLetter.self) { commands, tx, _ in try access.take(warnings: commands.map(\.event), in: tx) },
            ])
    }

    /// How long passages and purchases wait for others. With Access's own wait, a passage reaches the feed within a second.
    private static let gathering: Duration = .milliseconds(250)

    private static let feed = Hearing(
        queue: "notifier.feed", prefetch: 400, batch: 100, afterBatch: { await LiveFeed.changes.tell($0) },
        [
            .batch(PassageRecorded.self) { received, tx, _ in try tell(passages: received, in: tx) }.gathered(for: gathering),
            .batch(PassageChanged.self) { received, tx, _ in try WhenPassageChanges.react(to: received, in: tx) },
            .batch(PassagesConfirmed.self) { received, tx, _ in
                try GateHorizon.store(received.map(\.event), in: tx)
                FeedBacklog.shared.note(eventOf: received.first?.time)
            }.afterGathered(),
            .batch(SaleCompleted.self) { received, tx, _ in
                try tell(received, in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
                try WhenMealIsNotPaid.settle(received, in: tx)
            }.gathered(for: gathering),
            .batch(SaleRefused.self) { received, tx, _ in
                try tell(received, in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
                try WhenMealIsNotPaid.remember(received, in: tx)
            },
            .each(PupilChangedMeal.self) { heard, tx, _ in try WhenPupilChangesMeal.react(to: heard, in: tx) },
            told(StudyCertificateReady.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            told(ComplaintAnswered.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            .batch(GradebookReminderChanged.self) { received, tx, _ in try WhenTeacherIsReminded.remember(received, in: tx) },
            .batch(ControlWorkRequestChanged.self) { received, tx, _ in try WhenControlWorkIsAsked.remember(received, in: tx) },
            .batch(MenuDue.self) { received, tx, _ in try WhenMenuIsMissing.remember(received, in: tx) },
            .batch(SilenceChanged.self) { received, tx, _ in try WhenDeviceIsSilent.remember(received, in: tx) },
            .batch(VisitChanged.self) { received, tx, _ in try WhenVisitorComes.remember(received, in: tx) },
            told(SaleUndone.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            .each(SalesForgotten.self) { received, tx, _ in try WhenSalesAreForgotten.react(to: received, in: tx) },
            told(MealsCancelled.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }.withoutCatchingUp(),
            .batch(MarkChanged.self) { received, tx, _ in try tell(marks: received, in: tx) }.needing(revision: 2),
            told(ResultChanged.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            .batch(TermRiskChanged.self) { received, tx, _ in try NewsOfTermRisks.tell(received, in: tx) },
            .batch(AttendanceChanged.self) { received, tx, _ in try NewsOfAbsences.tell(received, at: Date(), in: tx) },
            .each(PresenceReported.self) { heard, tx, _ in try WhenPupilsAreSeen.store(heard.event, in: tx) },
            .batch(DiscrepancyChanged.self) { received, tx, _ in try NewsOfAbsences.tell(received, at: Date(), in: tx) },
            .each(AttendanceCheckChanged.self) { heard, tx, _ in try WhenGateDataAreMissing.remember(heard, in: tx) },
            told(RemarkChanged.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            told(CommentChanged.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            .batch(TopUpPosted.self) { received, tx, _ in
                try tell(received, in: tx) { WhenSomethingHappens.notice(of: $0.event, day: $0.event.account.day, version: $0.version) }
                try remember(accounts: received.map { ($0.event.account, $0.epoch) }, in: tx)
            },
            .batch(RefundPosted.self) { received, tx, _ in
                try tell(received, in: tx) { WhenSomethingHappens.notice(of: $0.event, day: $0.event.account.day, version: $0.version) }
                try remember(accounts: received.map { ($0.event.account, $0.epoch) }, in: tx)
            },
            .batch(SubscriptionChanged.self) { received, tx, _ in try tell(subscriptions: received, in: tx) },
            told(ServiceCharged.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            told(ServiceDeclined.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            told(ServiceRefunded.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            told(MealsRecounted.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            .each(TripPaymentChanged.self) { heard, tx, _ in try TripPayment.remember(heard, in: tx) }
                .kept(in: "trip_payment"),
            .each(UnpaidDuesChanged.self) { heard, tx, _ in try remember(dues: heard, in: tx) }.kept(in: "child_dues"),
            .batch(ComingMealsChanged.self) { heard, tx, _ in try remember(comingMeals: heard, in: tx) }.kept(in: "coming_meals"),
            .each(AutoTopUpPauseChanged.self) { heard, tx, _ in try remember(pause: heard, in: tx) }.kept(in: "paused_top_up"),
            .each(MealCategoryChanged.self) { heard, tx, _ in try remember(category: heard, in: tx) }.needing(revision: 4),
            .each(MealEntitlementChanged.self) { heard, tx, _ in try remember(entitlement: heard, in: tx) }.kept(in: "meal_entitlement")
                .needing(revision: 2),
            KnownCards.subscription,
            told(MoneyMoved.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            .batch(LoanChanged.self) { received, tx, _ in try tell(loans: received, in: tx) },
            told(CourseSignUpChanged.self) { NewsOfCourses.notice(of: $0.event, version: $0.version) },
            .each(CertificateChanged.self) { change, tx, _ in try CountDownNominals.remember(change, in: tx) },
            .each(CertificateAccountChanged.self) { heard, tx, _ in try NewsOfCertificates.tell(heard, in: tx) },
            .each(FundingChanged.self) { heard, tx, _ in try NewsOfCertificates.tell(heard, in: tx) },
            .batch(EnrolmentChanged.self) { received, tx, _ in try NewsOfEnrolments.tell(received, in: tx) },
            .each(MealEntitlementEnding.self) { heard, tx, _ in
                let day = try Directory.zone(of: heard.event.schoolID, in: tx).day(of: heard.event.at)
                try tell([heard], in: tx) { WhenSomethingHappens.notice(of: $0.event, day: day, version: $0.version) }
            },
            told(BalanceLow.self) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) },
            .batch(AbsenceNoteChanged.self) { received, tx, _ in try NewsOfLeaving.tell(received, at: Date(), in: tx) },
            .batch(ConsentChanged.self) { received, tx, _ in try WhenConsentIsDecided.remember(received, in: tx) },
            .batch(TransferChanged.self) { received, tx, _ in try WhenPupilMoves.react(to: received, in: tx) },
            .each(YearChangeChanged.self) { heard, tx, _ in try WhenYearChanges.follow(heard, in: tx) },
            .batch(ChargeAccepted.self) { received, tx, _ in
                try remember(accounts: received.map { ($0.event.account, $0.epoch) }, in: tx)
            }.gathered(for: gathering),
            .batch(ChargeWithdrawn.self) { received, tx, _ in
                try remember(accounts: received.compactMap { one in one.event.account.map { ($0, one.epoch) } }, in: tx)
            },
            .batch(AccountChanged.self) { received, tx, _ in
                try remember(accounts: received.map { ($0.event.account, $0.epoch) }, rule: VersionRule(for: received), in: tx)
            }.needing(revision: 2),
            .batch(ClassDayChanged.self) { received, tx, _ in try remember(days: received, in: tx) }.needing(revision: 2),
            .batch(LessonRecorded.self) { received, tx, _ in try remember(lessons: received, in: tx) }.needing(revision: 3),
            .batch(AveragesChanged.self) { received, tx, _ in try remember(averages: received, in: tx) },
            .batch(HomeworkChanged.self) { received, tx, _ in try remember(tasks: received, in: tx) },
            .batch(ContactChanged.self) { received, tx, _ in try remember(contacts: received, in: tx) }.needing(revision: 2),
            .batch(ListedPhoneChanged.self) { received, tx, _ in try WhenAccountsMerge.follow(received, in: tx) }.needing(revision: 2),
            .batch(MenuPublished.self) { received, tx, _ in try WhatSchoolsTell.remember(menus: received, at: Date(), in: tx) },
            .batch(SchoolHoursChanged.self) { received, tx, _ in try WhatSchoolsTell.remember(hours: received, in: tx) }
                .needing(revision: 2),
        ])

    private static func told<E: Event>(_ type: E.Type, _ notice: @escaping @Sendable (Received<E>) -> Notice?) -> Subscription {
        .batch(type) { received, tx, _ in try tell(received, in: tx, notice) }
    }

    /// Writes the notices of a batch and wakes the pages of their children.
    static func tell<E: Event>(
        _ received: [Received<E>], at now: Date = Date(), in tx: borrowing Transaction, _ notice: (Received<E>) -> Notice?
    ) throws {
        let heard: [Notice] = received.compactMap { one -> Notice? in
            guard var told = notice(one) else { return nil }
            told.isOld = told.isOld || one.isHistory
            return told
        }
        let notices: [Notice] = try MarkCorrections.tell(heard, in: tx)
        try PlanAlerts.plan(notices, at: now, in: tx)
        FeedBacklog.shared.note(eventOf: received.first?.time)
        // An open page shows today: earlier days that are filled in change nothing on it.
        let yesterday = SchoolZone.moscow.day(of: Date()) - 1
        LiveFeed.touch(notices.filter { !$0.isOld || $0.day >= yesterday }.map(LiveFeed.key), in: tx)
    }

    static func tell(passages: [Received<PassageRecorded>], at now: Date = Date(), in tx: borrowing Transaction) throws {
        var zones: [UUID: SchoolZone] = [:]
        for school in Set(passages.filter { $0.event.personID == nil }.map(\.event.schoolID)) {
            zones[school] = try Directory.zone(of: school, in: tx)
        }
        try tell(passages, at: now, in: tx) { heard in
            WhenSomethingHappens.notice(of: heard.event, version: heard.version)
                ?? zones[heard.event.schoolID].flatMap { WhenSomethingHappens.notice(ofBlockedCard: heard.event, in: $0) }
        }
    }

    static func tell(marks: [Received<MarkChanged>], in tx: borrowing Transaction) throws {
        let subjects: [UUID: String] = try CourseMarks.subjects(of: marks.map(\.event), in: tx)
        try tell(marks, in: tx) { WhenSomethingHappens.notice(of: $0.event, subject: subjects[$0.event.markID], version: $0.version) }
    }

    /// The event has a moment; which day that is, the clock of the school says.
    static func tell(subscriptions: [Received<SubscriptionChanged>], in tx: borrowing Transaction) throws {
        var days: [UUID: Day] = [:]
        for change in subscriptions {
            days[change.event.subscriptionID] = try Directory.zone(of: change.event.schoolID, in: tx).day(of: change.event.at)
        }
        try tell(subscriptions, in: tx) { change in
            days[change.event.subscriptionID].flatMap { WhenSomethingHappens.notice(of: change.event, day: $0, version: change.version) }
        }
    }

    static func remember(accounts: [(state: AccountState, epoch: Int64)], rule: VersionRule = .newer, in tx: borrowing Transaction) throws {
        let newest = newest(accounts.map { ($0.state.personID, $0.epoch << 40 | $0.state.version, $0.state) })
        guard !newest.isEmpty else { return }
        let states = newest.map(\.value)
        try tx.executeLater(
            """
            insert into child_account as known (child_id, balance_kopecks, held_kopecks, daily_limit_kopecks, spent_kopecks, day, version)
            select * from unnest(\(states.map(\.personID)), \(states.map(\.balance)), \(states.map { $0.held ?? .zero }),
                \(states.map(\.dailyLimit)), \(states.map(\.spentToday)), \(states.map(\.day)), \(newest.map(\.version)))
            on conflict (child_id) do update set balance_kopecks = excluded.balance_kopecks, held_kopecks = excluded.held_kopecks,
                daily_limit_kopecks = excluded.daily_limit_kopecks, spent_kopecks = excluded.spent_kopecks,
                day = excluded.day, version = excluded.version
            where excluded.version \(rule.comparison) known.version
            """)
        LiveFeed.touch(states.map(\.personID), in: tx)
    }

    static func remember(days: [Received<ClassDayChanged>], at now: Date = Date(), in tx: borrowing Transaction) throws {
        let newest = newest(days.map { ("\($0.event.classID.text) \($0.event.day.iso)", $0.version, $0.event) })
        guard !newest.isEmpty else { return }
        let events = newest.map(\.value)
        let changes = try ChangesOfDay.all(in: days, tx)
        try tx.execute(
            """
            insert into class_day as known (class_id, day, lessons, term_name, term_starts, version, school_id, moves)
            select * from unnest(\(events.map(\.classID)), \(events.map(\.day)),
                \(events.map { JSON($0.ended ? [] : $0.lessons.map(\.nameless)) }),
                \(events.map(\.termName)), \(events.map(\.termStarts)), \(newest.map(\.version)), \(events.map(\.schoolID)),
                \(events.map { JSON($0.ended ? [] : $0.moves ?? []) }))
            on conflict (class_id, day) do update set lessons = excluded.lessons, moves = excluded.moves, term_name = excluded.term_name,
                term_starts = case when excluded.term_name = known.term_name
                    then coalesce(excluded.term_starts, known.term_starts) else excluded.term_starts end,
                version = excluded.version, school_id = excluded.school_id
            where excluded.version \(VersionRule(for: days).comparison) known.version
            """)
        try NewsOfLessons.tell(changes, at: now, in: tx)
        try touchPupils(of: events.map { ($0.classID, $0.day) }, in: tx)
        // The day of a club has no term and no other lessons, and concerns the club's members.
        for event in events where event.termName == nil && event.lessons.allSatisfy(\.isClub) {
            LiveFeed.touch(try Directory.members(of: event.classID, on: event.day, in: tx).map(\.id), in: tx)
        }
    }

    static func remember(lessons: [Received<LessonRecorded>], at now: Date = Date(), in tx: borrowing Transaction) throws {
        let newest = newest(lessons.map { ($0.event.lessonID, $0.version, ($0.event, $0.isRepublished)) })
        guard !newest.isEmpty else { return }
        let events = newest.map(\.value.0)
        let news: NewsOfHomework = try followHomework(of: lessons, at: now, in: tx)
        try tx.execute(
            """
            insert into lesson_record as known
                (lesson_id, class_id, day, number, subject, topic, homework, version, group_id, due_on, files, was_held, has_major_work)
            select * from unnest(\(events.map(\.lessonID)), \(events.map(\.classID)), \(events.map(\.day)),
                \(events.map(\.number)), \(events.map(\.subject)), \(events.map { $0.ended ? nil : $0.topic }),
                \(events.map { $0.ended ? nil : $0.homework }), \(newest.map(\.version)), \(events.map(\.groupID)),
                \(events.map(\.due)), array(select jsonb_array_elements(\(JSON(events.map { $0.files ?? [] }))::jsonb)),
                \(events.map { $0.wasHeld ?? true }), \(events.map { $0.ended ? false : $0.hasMajorWork }))
            on conflict (lesson_id) do update set class_id = excluded.class_id, day = excluded.day,
                number = excluded.number, subject = excluded.subject, topic = excluded.topic,
                homework = excluded.homework, version = excluded.version, group_id = excluded.group_id, due_on = excluded.due_on,
                files = excluded.files, was_held = excluded.was_held, has_major_work = excluded.has_major_work,
                changed_at = clock_timestamp()
            where excluded.version \(VersionRule(for: lessons).comparison) known.version
            """)
        try news.tell(in: tx)
    }

    static func remember(averages: [Received<AveragesChanged>], in tx: borrowing Transaction) throws {
        let newest = newest(averages.map { ($0.event.personID, $0.version, $0.event.ended ? [] : $0.event.averages) })
        guard !newest.isEmpty else { return }
        try tx.execute(
            """
            insert into child_average as known (child_id, averages, version)
            select * from unnest(\(newest.map(\.key)), \(newest.map { JSON($0.value) }), \(newest.map(\.version)))
            on conflict (child_id) do update set averages = excluded.averages, version = excluded.version
            where excluded.version > known.version
            """)
    }

    static func remember(tasks: [Received<HomeworkChanged>], at now: Date = Date(), in tx: borrowing Transaction) throws {
        let newest = newest(tasks.map { ($0.event.homeworkID, $0.version, $0.event) })
        guard !newest.isEmpty else { return }
        let events = newest.map(\.value)
        let news: NewsOfHomework = try followHomework(of: tasks, at: now, in: tx)
        try tx.execute(
            """
            insert into homework_task as known (id, class_id, group_id, subject, body, due_on, is_for_all, ended, version, files)
            select * from unnest(\(events.map(\.homeworkID)), \(events.map(\.classID)), \(events.map(\.groupID)), \(events.map(\.subject)),
                \(events.map(\.text)), \(events.map(\.due)), \(events.map(\.isForAll)), \(events.map(\.ended)), \(newest.map(\.version)),
                \(events.map { JSON($0.files ?? []) }))
            on conflict (id) do update set due_on = excluded.due_on, ended = excluded.ended, version = excluded.version
            where excluded.version > known.version
            """)
        let pupils = events.flatMap { task in task.personIDs.map { (task: task.homeworkID, person: $0) } }
        try tx.execute(
            """
            insert into homework_task_pupil (task_id, person_id)
            select * from unnest(\(pupils.map(\.task)), \(pupils.map(\.person))) on conflict do nothing
            """)
        try news.tell(in: tx)
    }

    /// Wakes the pages of classes whose lessons of these days changed, as far as a page of today can show them.
    private static func touchPupils(of days: [(classID: UUID, day: Day)], in tx: borrowing Transaction) throws {
        let today = SchoolZone.moscow.day(of: Date())
        let classes = Set(days.filter { today.adding(days: -15) < $0.day && $0.day < today.adding(days: 9) }.map(\.classID))
        guard !classes.isEmpty else { return }
        LiveFeed.touch(try Directory.pupilIDs(ofClasses: classes, in: tx), in: tx)
    }

    static func remember(contacts: [Received<ContactChanged>], in tx: borrowing Transaction) throws {
        let newest = newest(contacts.map { ($0.event.personID, $0.version, $0.event) })
        guard !newest.isEmpty else { return }
        let events = newest.map(\.value)
        try tx.execute(
            """
            insert into contact as known
                (person_id, email, email_confirmed, email_from_school, new_email, phone, language, signature, version)
            select * from unnest(\(events.map(\.personID)), \(events.map { $0.ended ? nil : $0.email }),
                \(events.map(\.emailConfirmed)), \(events.map { $0.emailFromSchool ?? false }),
                \(events.map { $0.ended ? nil : $0.newEmail }), \(events.map { $0.ended ? nil : $0.phone }),
                \(events.map(\.language)), \(events.map { $0.ended ? nil : $0.signature }),
                \(newest.map(\.version)))
            on conflict (person_id) do update set email = excluded.email, email_confirmed = excluded.email_confirmed,
                email_from_school = excluded.email_from_school, new_email = excluded.new_email, phone = excluded.phone,
                language = excluded.language, signature = excluded.signature, version = excluded.version
            where excluded.version \(VersionRule(for: contacts).comparison) known.version
            """)
    }

    /// One row of each in a statement, in an order that is the same in every copy, so that copies never wait in a ring.
    private static func newest<Key: Hashable, Value>(
        _ all: [(key: Key, version: Int64, value: Value)]
    ) -> [(key: Key, version: Int64, value: Value)] {
        var newest: [Key: (key: Key, version: Int64, value: Value)] = [:]
        for one in all where (newest[one.key]?.version ?? .min) < one.version { newest[one.key] = one }
        return newest.values.sorted { "\($0.key)" < "\($1.key)" }
    }
}

extension LessonSlot {
    /// Without its teacher, who is shown nowhere here and could not be found again to be forgotten.
    fileprivate var nameless: LessonSlot {
        LessonSlot(
            lessonID: lessonID, number: number, startsAt: startsAt, endsAt: endsAt, subject: subject, room: room, isCancelled: isCancelled,
            isClub: isClub, groupID: groupID, work: work, insteadOf: insteadOf, isAdded: isAdded, previousDay: previousDay,
            expectsHomework: expectsHomework)
    }
}
