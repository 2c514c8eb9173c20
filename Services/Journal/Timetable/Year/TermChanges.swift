import Directory
import Events
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// How many school days of which classes appear or go when a school's terms change.
struct TermChanges: Sendable {
    /// The terms' form before it is saved: the sentences, and what the form sends back to say that they have been read.
    struct Preview: Error, Encodable, Sendable, Equatable {
        let lines: [String]
        let seen: String
    }

    /// Only days at most this far from today are compared, which covers this school year and the next.
    private static let reach: Int = 800

    private(set) var sentences: [Sentence] = []

    /// Compares a school's days before a change with those that the transaction sees now.
    init(since before: SchoolTimetable, today: Day, in tx: borrowing Transaction) throws {
        let after: SchoolTimetable = try SchoolTimetable.of(school: before.school, in: tx)
        guard before.calendar.terms != after.calendar.terms else { return }
        let classes: [ClassRecord] = try Directory.classes(ofSchool: before.school, in: tx)
        let periods: Set<HomePeriod> = Set(before.schoolDays.homePeriods).symmetricDifference(after.schoolDays.homePeriods)
        let days: [Day] = ((today - Self.reach)...(today + Self.reach)).filter { day in
            before.calendar.weekday(followedOn: day) != after.calendar.weekday(followedOn: day)
                || periods.contains { $0.first <= day && day <= $0.last }
        }
        for (appearing, old, new) in [(false, after, before), (true, before, after)] {
            let own: [[Day]] = classes.map { one in days.filter { Self.learns(one.id, on: $0, new) && !Self.learns(one.id, on: $0, old) } }
            for changed in own.withoutRepeats where !changed.isEmpty {
                let names: [String] = zip(classes, own).filter { $1 == changed }.map(\.0.name.text)
                sentences.append(Self.sentence(changed, of: names.count == classes.count ? nil : names, areNew: appearing))
            }
        }
        for grade in Set(classes.map(\.name.grade)).sorted() {
            let known: [ClosedRange<Day>] = before.calendar.stretchesLeftOut(by: grade)
            for left in after.calendar.stretchesLeftOut(by: grade) where left.count > SchoolCalendar.longestOwnHolidays {
                guard !known.contains(left) else { continue }
                sentences.append(
                    Sentence(
                        "Grade %@ has no term of its own on %@. That is too long for holidays, so its lessons go on.", "\(grade)",
                        Self.text(left.lowerBound, left.upperBound)))
            }
        }
    }

    /// Returns the preview of the changes; nil when no class gains or loses a school day.
    func preview(at school: UUID, _ visit: Visit) -> Preview? {
        guard !sentences.isEmpty else { return nil }
        let seen: UUID = .derived(from: school, sentences.map(\.description).joined(separator: "\n"))
        return Preview(lines: sentences.map { visit.tr($0) }, seen: seen.text)
    }

    private static func learns(_ schoolClass: UUID, on day: Day, _ timetable: SchoolTimetable) -> Bool {
        timetable.calendar.weekday(followedOn: day) != nil && timetable.schoolDays.isSchoolDay(day, for: schoolClass)
    }

    /// - Parameter names: the classes; nil for all of the school.
    private static func sentence(_ days: [Day], of names: [String]?, areNew: Bool) -> Sentence {
        let count: String = "\(days.count)"
        let span: String = stretches(of: days)
        guard let who = names?.joined(separator: ", ") else {
            return areNew
                ? Sentence("All classes: school days more by %@ (%@).", count, span)
                : Sentence("All classes: school days fewer by %@ (%@).", count, span)
        }
        return areNew
            ? Sentence("%@: school days more by %@ (%@).", who, count, span)
            : Sentence("%@: school days fewer by %@ (%@).", who, count, span)
    }

    /// Returns sorted days as ranges that run across weekends. Many ranges are named as one.
    static func stretches(of days: [Day]) -> String {
        var found: [ClosedRange<Day>] = []
        for day in days {
            if let last = found.last, day <= last.upperBound + 4 {
                found[found.count - 1] = last.lowerBound...day
            } else {
                found.append(day...day)
            }
        }
        guard found.count <= 4 else { return text(days[0], days[days.count - 1]) }
        return found.map { text($0.lowerBound, $0.upperBound) }.joined(separator: ", ")
    }

    private static func text(_ first: Day, _ last: Day) -> String {
        first == last ? first.withYear : "\(first.withYear) – \(last.withYear)"
    }
}
