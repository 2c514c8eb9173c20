import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Publishes the risks of `TermRisks` of which parents should hear, and their ends.
///
/// A class is looked at when its averages have changed, and every morning.
package struct WarnOfTermRisks: ScheduledJob {
    package static let name = "periods at risk"
    /// With fewer days left of a period a warning comes too late.
    private static let fewestDays = 3
    /// A risk that ends this soon was a slip of the pen: it does not use up the period's one warning.
    private static let slip: TimeInterval = 3600
    private static let morning: TimeOfDay = TimeOfDay.midnight.adding(minutes: 9 * 60)

    private struct Stored {
        let told: TermRiskChanged
        let classID: UUID
        let entries: Int
        let endedAt: Date?
    }

    private struct Found {
        let pupil: UUID
        let period: StudyPeriods.Period
        let risk: TermRisks.Risk

        var id: UUID { .derived(from: pupil, "risk \(period.key) \(risk.subject)") }
        var entries: Int { risk.count + (risk.missed ?? 0) }
    }

    package let context: JobContext
    package var pause: Duration { .seconds(15) }

    package init(context: JobContext) { self.context = context }

    /// Has the risks of classes looked at soon.
    ///
    /// - Parameter quietly: whether earlier days were brought in, which are news to nobody.
    static func check(_ classes: Set<UUID>, quietly: Bool = false, in tx: borrowing Transaction) throws {
        guard !classes.isEmpty else { return }
        try tx.execute("insert into risk_check (class_id, is_quiet) select unnest(\(Array(classes))), \(quietly)")
    }

    /// Returns one page of what was published last, for `republish`.
    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [TermRiskChanged] {
        try tx.rows(
            "select told from term_risk where \(page.rows(by: "id"))",
            as: JSON<TermRiskChanged>.self
        ).map(\.value)
    }

    /// - Returns: how many risks were published.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let classes: [UUID] = try await database.rows(
            "select distinct class_id from risk_check where due_at <= \(now) order by class_id", as: UUID.self)
        return try await Round.each("class", of: classes, in: database) { schoolClass in
            try await database.transaction { try look(at: schoolClass, now: now, in: $0) }
        }
    }

    private func look(at schoolClass: UUID, now: Date, in tx: borrowing Transaction) throws -> Int {
        let record: ClassRecord? = try Directory.schoolClass(schoolClass, in: tx)
        // A pupil who changes class is in the looks of both.
        let place: String = (record?.schoolID ?? schoolClass).text
        try tx.execute("select pg_advisory_xact_lock(hashtext('term_risk'), hashtext(\(place)))")
        // The notes go before the marks are read: a change that commits later leaves its own.
        let notes: [Bool] = try tx.rows(
            """
            delete from risk_check where class_id = \(schoolClass)
                and exists (select from risk_check where class_id = \(schoolClass) and due_at <= \(now))
            returning is_quiet
            """, as: Bool.self)
        guard !notes.isEmpty else { return 0 }
        let zone: SchoolZone = try record.map { try Directory.zone(of: $0.schoolID, in: tx) } ?? .moscow
        let today: Day = zone.day(of: now)
        let pupils: [UUID] = try Directory.pupilIDs(ofClasses: [schoolClass], in: tx)
        let stored: [UUID: Stored] = try Self.stored(of: pupils, in: schoolClass, tx)
        var changed: [TermRiskChanged] = []
        var standing: Set<UUID> = []
        if let record, !pupils.isEmpty {
            let found: [Found] = try Self.risks(of: pupils, in: record, today: today, in: tx)
            let hasImport: Bool? = try tx.first(
                "select exists (select from risk_check where class_id = \(schoolClass) and is_quiet)", as: Bool.self)
            let isQuiet: Bool = notes.contains(true) || hasImport == true
            for one in found {
                let old: Stored? = stored[one.id]
                guard let told = Self.state(of: one, after: old, at: record.schoolID, isQuiet: isQuiet, now, today)
                else { continue }
                standing.insert(one.id)
                if told.version != old?.told.version { changed.append(told) }
                if told.version != old?.told.version || old?.entries != one.entries || old?.classID != schoolClass {
                    try Self.save(Stored(told: told, classID: schoolClass, entries: one.entries, endedAt: nil), in: tx)
                }
            }
            try tx.execute(
                "insert into risk_check (class_id, due_at) values (\(schoolClass), \(zone.date(today + 1, Self.morning)))")
        }
        for (id, old) in stored where old.endedAt == nil && !standing.contains(id) {
            let told: TermRiskChanged = old.told.next(ended: true)
            try Self.save(Stored(told: told, classID: old.classID, entries: old.entries, endedAt: now), in: tx)
            changed.append(told)
        }
        try outbox.publish(changed, in: tx)
        return changed.count
    }

    /// The risks of a running period. One early «2» is none.
    private static func risks(
        of pupils: [UUID], in record: ClassRecord, today: Day, in tx: borrowing Transaction
    ) throws -> [Found] {
        guard try OutsideMarks.school(record.schoolID, nil, in: tx) == nil else { return [] }
        let calendar: SchoolCalendar = try SchoolCalendar.of(school: record.schoolID, in: tx)
        let period: StudyPeriods.Period = StudyPeriods(calendar, grade: record.name.grade, today: today).period(on: today)
        guard !period.isYear, period.firstDay <= today, today <= period.lastDay else { return [] }
        let risks: TermRisks = try TermRisks.of(pupils, in: record, calendar, today: today, in: tx)
        guard !risks.byPupil.isEmpty else { return [] }
        let fewest: Int = max(2, try AssessmentRules.of(school: record.schoolID, in: tx).fewestMarks)
        return risks.byPupil.flatMap { pupil, own in own.map { Found(pupil: pupil, period: period, risk: $0) } }.filter { one in
            let isEarly: Bool = one.risk.average != nil && one.risk.count < fewest && today + TermRisks.soon < period.lastDay
            return !isEarly
        }
    }

    /// What is to be known of a risk now; nil where it is found too late.
    private static func state(
        of found: Found, after old: Stored?, at school: UUID, isQuiet: Bool, _ now: Date, _ today: Day
    ) -> TermRiskChanged? {
        let isTime: Bool = today + fewestDays <= found.period.lastDay
        let wasSlip: Bool = old.flatMap { old in old.endedAt.map { $0.timeIntervalSince(old.told.at) < slip } } ?? false
        let earlier: Stored? = wasSlip ? nil : old
        guard earlier != nil || isTime else { return nil }
        // A quiet risk is told once a teacher's own entry bears it out.
        let isBorneOut: Bool = earlier.map { $0.told.isQuiet && found.entries > $0.entries } ?? false
        let kept: TermRiskChanged? = isBorneOut && !isQuiet && isTime ? nil : earlier?.told
        let risk: TermRisks.Risk = found.risk
        let told = TermRiskChanged(
            riskID: found.id, version: old?.told.version ?? 0, personID: found.pupil, schoolID: school,
            subject: risk.subject, period: found.period.name, lastDay: found.period.lastDay,
            cause: risk.average != nil ? .lowAverage : risk.missed != nil ? .missedLessons : .fewMarks,
            figure: risk.average?.hundredths ?? risk.missed ?? risk.count, day: kept?.day ?? today, at: kept?.at ?? now,
            isQuiet: kept?.isQuiet ?? isQuiet)
        return told == old?.told ? told : told.next(ended: false)
    }

    /// All risks of some pupils, and the standing ones of whoever has left their class.
    private static func stored(
        of pupils: [UUID], in schoolClass: UUID, _ tx: borrowing Transaction
    ) throws -> [UUID: Stored] {
        let rows: [Stored] = try tx.records(
            """
            select told, class_id, entries, ended_at from term_risk
            where person_id = any(\(pupils)) or class_id = \(schoolClass) and ended_at is null order by id for update
            """
        ) { row in
            try Stored(
                told: row["told", as: JSON<TermRiskChanged>.self].value, classID: row["class_id"], entries: row["entries"],
                endedAt: row["ended_at"])
        }
        return Dictionary(rows.map { ($0.told.riskID, $0) }) { $1 }
    }

    private static func save(_ risk: Stored, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into term_risk (id, person_id, class_id, told, entries, ended_at)
            values (\(risk.told.riskID), \(risk.told.personID), \(risk.classID), \(JSON(risk.told)), \(risk.entries),
                \(risk.endedAt))
            on conflict (id) do update set class_id = excluded.class_id, told = excluded.told, entries = excluded.entries,
                ended_at = excluded.ended_at
            """)
    }
}

extension TermRiskChanged {
    fileprivate func next(ended: Bool) -> TermRiskChanged {
        TermRiskChanged(
            riskID: riskID, version: version + 1, personID: personID, schoolID: schoolID, subject: subject, period: period,
            lastDay: lastDay, cause: cause, figure: figure, day: day, at: at, isQuiet: isQuiet, ended: ended)
    }
}
