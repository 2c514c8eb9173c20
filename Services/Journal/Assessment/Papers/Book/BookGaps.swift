import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What a class's book would lack if it were printed today, by gradebook, with the ways to mend it (AR-6).
struct BookGaps: Encodable, Sendable, Equatable {
    struct Link: Encodable, Sendable, Equatable {
        let title: String
        /// The page where the gap is filled; empty if the user may not write in the gradebook.
        let address: String
    }

    struct Gap: Encodable, Sendable, Equatable {
        let what: String
        let count: Int
        /// Links to the first few gaps of this kind.
        let links: [Link]
        let more: String?
    }

    let subject: String
    let gaps: [Gap]

    private static let mostLinks = 5
}

extension BookGaps {
    static func all(of shown: ClassPeriod, _ visit: Visit, in tx: borrowing Transaction) throws -> [BookGaps] {
        let subjects = try TaughtSubject.all(of: shown, in: tx)
        let roll = try Roll(ofClass: shown.record.id, in: tx)
        let powers = try Directory.groupPowers(of: visit.viewer, on: visit.today, in: tx)
        let pupils = roll.pupils(from: shown.period.firstDay, to: shown.period.lastDay).sorted()
        let owed: [UUID] = try tx.rows(
            """
            select distinct lesson_id from owed_mark
            where person_id = any(\(pupils)) and lesson_day between \(shown.period.starts) and \(shown.period.ends) and homework is null
            """, as: UUID.self)
        var found: [String: [Gap]] = [:]
        for one in subjects {
            let home = one.group?.classIDs.first ?? shown.record.id
            let group = one.group?.id
            let mayWrite = MayWrite(powers, group ?? home).allows(subject: one.subject)
            func gap(_ what: String, _ places: [(day: Day, number: Int)]) -> Gap? {
                let links = places.prefix(mostLinks).map {
                    Link(
                        title: $0.day.short,
                        address: mayWrite ? TeacherAddress.gradebook(home, one.subject, $0.day, $0.number, group: group) : "")
                }
                let more = places.count > links.count ? visit.tr("and %@ further", places.count - links.count) : nil
                return places.isEmpty ? nil : Gap(what: what, count: places.count, links: links, more: more)
            }
            let past = one.written.filter { $0.day <= visit.today }
            found[one.title, default: []] += [
                gap(visit.tr("Past lessons with no entry"), one.unwritten.map { ($0.day, $0.number) }),
                gap(visit.tr("Entries that lack a topic"), past.filter { ($0.topic ?? "").isEmpty }.map { ($0.day, $0.number) }),
                gap(visit.tr("Lessons with a mark still owed"), past.filter { owed.contains($0.id) }.map { ($0.day, $0.number) }),
            ].compactMap(\.self)
        }
        for (subject, gap) in try results(shown, roll, visit, in: tx) { found[subject, default: []].append(gap) }
        return found.filter { !$0.value.isEmpty }.sorted { $0.key < $1.key }.map { BookGaps(subject: $0.key, gaps: $0.value) }
    }

    /// Returns the missing results, by subject.
    ///
    /// A single period is checked from its first day; in a whole year's book, each period only from its last day.
    private static func results(_ shown: ClassPeriod, _ roll: Roll, _ visit: Visit, in tx: borrowing Transaction) throws -> [String: Gap] {
        let due = shown.period.isYear ? (shown.parts.periods + [shown.period]).filter { $0.lastDay <= visit.today } : [shown.period]
        var lacking: [String: [(period: StudyPeriods.Period, count: Int)]] = [:]
        for period in due where period.firstDay <= visit.today {
            let day = period.countingDay(today: visit.today)
            let asked = MissingResults.Question(
                plan: shown.plan, pupils: roll.pupils(from: day, to: day).sorted(), part: period.part, days: period)
            for (subject, count) in try MissingResults.of([asked], today: visit.today, in: tx)[shown.record.id]?.counts ?? [:] {
                lacking[subject, default: []].append((period, count))
            }
        }
        return lacking.reduce(into: [:]) { gaps, subject in
            let links = subject.value.map { period, _ in
                Link(
                    title: shown.parts.columnTitle(period.part, visit),
                    address: SubjectResultsPage.address(shown.record.id, subject.key, period.year, period.part))
            }
            gaps[subject.key] = Gap(
                what: visit.tr("Results that are still to be set"), count: subject.value.reduce(0) { $0 + $1.count }, links: links,
                more: nil)
        }
    }
}
