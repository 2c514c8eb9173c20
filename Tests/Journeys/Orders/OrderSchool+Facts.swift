import Directory
import Events
import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Access
@testable import Canteen

extension OrderSchool {
    /// Reads from all six services what an `OrderModel` predicts.
    func facts() async throws -> Set<OrderModel.Fact> {
        var facts: [OrderModel.Fact] = []
        for service in OrderModel.services {
            facts += try await six.member(service).database.read { tx in
                try OrderModel.days.flatMap { try places(at: service, on: $0, in: tx) + groups(at: service, on: $0, in: tx) }
            }
        }
        facts += try await six.member("canteen").database.read { tx in
            try (0...OrderModel.days.upperBound).flatMap { try lunches(on: $0, in: tx) }
        }
        facts += try await six.member("journal").database.read { try announcedLessons(in: $0) }
        facts += try await six.member("access").database.read { try gate(in: $0) }
        expectEqual(Set(facts).count, facts.count, "nobody is counted twice")
        return Set(facts)
    }

    private func number(of pupil: UUID) -> Int { pupils.firstIndex(of: pupil) ?? -1 }

    private func places(at service: String, on day: Int, in tx: borrowing Transaction) throws -> [OrderModel.Fact] {
        let byClass: [UUID: [ChildRecord]] = try Directory.pupils(ofClasses: OrderModel.Home.allCases.map(classID), on: today + day, in: tx)
        let ofClasses: [ChildRecord] = [classID(.first), classID(.second)].flatMap { byClass[$0] ?? [] }
        let ofSchool: [ChildRecord] = try Directory.pupils(ofSchool: school, on: today + day, in: tx)
        expectEqual(ofClasses.map(\.id), ofSchool.map(\.id), "the classes add up to the school in \(service) on day \(day)")
        let hasRights: Bool = try day >= 0 && Directory.guardians(of: pupils[0], on: today + day, in: tx).contains(id("FATHER"))
        return OrderModel.Home.allCases.flatMap { home in
            (byClass[classID(home)] ?? []).map { .place(service: service, pupil: number(of: $0.id), day: day, home) }
        } + (hasRights ? [.fatherHasRights(service: service, day: day)] : [])
    }

    private func groups(at service: String, on day: Int, in tx: borrowing Transaction) throws -> [OrderModel.Fact] {
        guard OrderModel.servicesWithGroups.contains(service) else { return [] }
        let members: [UUID: [ChildRecord]] = try Directory.members(ofGroups: [subgroup, club], on: today + day, in: tx)
        let inSubgroup: [OrderModel.Fact] = (members[subgroup] ?? []).map {
            .inSubgroup(service: service, pupil: number(of: $0.id), day: day)
        }
        let inClub: [OrderModel.Fact] = (members[club] ?? []).map { .inClub(service: service, pupil: number(of: $0.id), day: day) }
        let teachers: [OrderModel.Fact] = try Directory.teachers(ofPlace: classID(.first), on: today + day, in: tx)
            .map { .teachesToday(service: service, isSuccessor: $0.personID == id("SUCCESSOR")) }
        return inSubgroup + inClub + (day == 0 ? teachers : [])
    }

    private func announcedLessons(in tx: borrowing Transaction) throws -> [OrderModel.Fact] {
        let days: [(Day, JSON<[LessonSlot]>)] = try tx.rows(
            """
            select day, lessons from class_day
            where class_id = \(classID(.first)) and day between \(today) and \(today + OrderModel.days.upperBound)
            """, as: Day.self, JSON<[LessonSlot]>.self)
        return days.flatMap { day, lessons in
            lessons.value.map { .announcedLesson(day: today.days(until: day), isBySuccessor: $0.teacher?.contains("Ершова") == true) }
        }
    }

    private func lunches(on day: Int, in tx: borrowing Transaction) throws -> [OrderModel.Fact] {
        try Places(of: MealRoll(ofSchool: school, on: today + day, in: tx), in: tx).all.filter(\.isOrdered).map { place in
            let home: OrderModel.Home = OrderModel.Home.allCases.first { classID($0) == place.schoolClass?.id } ?? .otherSchool
            return .lunch(pupil: number(of: place.child.id), day: day, home, hasAllergy: !place.diets.isEmpty)
        }
    }

    /// Asks the gate about every pupil's exit now, and about the first pupil's exit during his lesson on the father's day.
    private func gate(in tx: borrowing Transaction) throws -> [OrderModel.Fact] {
        let device: Device = try #require(try Device.named(["hall"], in: tx)["hall"])
        func verdict(_ pupil: Int, at moment: Date) throws -> GateVerdict {
            let question = GateQuestion(id: "1", card: Self.card(of: pupil), direction: "out")
            return try DecideAtGate(device: device, question: question, now: moment).decide(in: tx).verdict
        }
        let known: [OrderModel.Fact] = try OrderModel.pupils.filter { try verdict($0, at: Date()) == .admitted }.map {
            .knownAtGate(pupil: $0)
        }
        // The first class has its lesson at nine and the second at ten.
        let early: [GateVerdict] = try [9, 10].map {
            try verdict(0, at: zone.date(today + OrderModel.fathersDay, TimeOfDay.midnight.adding(minutes: $0 * 60)))
        }
        return known + (early.contains(.permitted) ? [.mayLeaveEarly] : [])
    }
}
