import Directory
import Foundation
import Kernel
import Web

/// The teachers to whom one press gives an absent teacher's undecided lessons, or from whom it takes them back.
struct SoleSubstituteOffer: Encodable, Sendable, Equatable {
    struct Teacher: Encodable, Sendable, Equatable {
        let id: UUID
        let name: String
        /// The address of the teacher's page; nil where the reader may not open it.
        let profile: String?
        let detail: String
        /// The lessons that she cannot hold; nil if she can hold all.
        var clashes: String?
    }

    private struct Candidate {
        let teacher: Teacher
        let hours: Int
        let teachesSubject: Bool
        let hasOwnLessons: Bool

        var rank: (Int, Int, Int) { (hours, teachesSubject ? 1 : 0, hasOwnLessons ? 1 : 0) }
    }

    private static let maximumListed: Int = 3

    /// Those who can hold the most lessons, and the best teacher of the subject.
    let best: [Teacher]
    /// Everybody else who can hold a lesson, by surname.
    let others: [Teacher]
    let appointed: [Teacher]

    /// - Parameter profile: returns the address of a teacher's page.
    init(_ sole: SoleSubstitute, _ planner: Planner, _ visit: Visit, profile: (UUID) -> String?) {
        let candidates: [Candidate] = Self.candidates(sole, planner, visit, profile: profile)
        let ranked: [Candidate] = candidates.sorted { $0.rank > $1.rank }
        var first: [Candidate] = Array(ranked.prefix(Self.maximumListed))
        if !first.contains(where: \.teachesSubject), let colleague = ranked.first(where: \.teachesSubject) {
            first = first.dropLast() + [colleague]
        }
        let shown: [Teacher] = first.map(\.teacher)
        best = shown
        others = candidates.map(\.teacher).filter { !shown.contains($0) }
        appointed = planner.staff.compactMap { person -> Teacher? in
            let hours: Int = SoleSubstitute.countHours(of: sole.given[person.id] ?? [])
            guard hours > 0 else { return nil }
            return Teacher(
                id: person.id, name: person.name.initials, profile: profile(person.id), detail: visit.trn(hours, "%d lesson", "%d lessons"))
        }
    }

    private static func candidates(_ sole: SoleSubstitute, _ planner: Planner, _ visit: Visit, profile: (UUID) -> String?) -> [Candidate] {
        guard let first = sole.open.first?.day else { return [] }
        let all: Int = SoleSubstitute.countHours(of: sole.open)
        let subjects: Set<String> = Set(sole.open.map(\.meeting.slot.subject))
        let capable: Set<UUID> = Set(subjects.flatMap { planner.timetable.teachers(of: $0, inYearWith: first.day) })
        let isOneDay: Bool = sole.open.last?.day.day == first.day
        return planner.staff.compactMap { person -> Candidate? in
            let cover: SoleSubstitute.Cover = sole.cover(by: person.id)
            guard !cover.taken.isEmpty else { return nil }
            let hours: Int = cover.left.isEmpty ? all : SoleSubstitute.countHours(of: cover.taken)
            let own: Int = first.countHours(of: first.meetings.filter { $0.isHeld(by: person.id) })
            var details: [String] = [visit.tr("can hold %@ of %@", hours, all)]
            if capable.contains(person.id) { details.append(visit.tr("teaches this subject")) }
            if isOneDay { details.append(visit.tr("other lessons that day: %@", own)) }
            var left: [String] = cover.left.prefix(maximumListed).map { lesson, _ in
                let hour: String = "\(planner.who(lesson.meeting)) \(planner.time(lesson.meeting.hour, on: lesson.day.day))"
                return isOneDay ? hour : "\(visit.format.date(lesson.day.day)), \(hour)"
            }
            if cover.left.count > maximumListed { left.append("…") }
            let teacher: Teacher = Teacher(
                id: person.id, name: person.name.initials, profile: profile(person.id), detail: details.joined(separator: " · "),
                clashes: left.isEmpty ? nil : left.joined(separator: "; "))
            return Candidate(teacher: teacher, hours: hours, teachesSubject: capable.contains(person.id), hasOwnLessons: own > 0)
        }
    }
}
