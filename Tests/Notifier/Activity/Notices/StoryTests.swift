import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("A story has one present sentence", .database(NotifierService.migrations)) struct StoryTests {
    @Test("of a transfer, an application and a dispute only the latest step is told, in whatever order they are read")
    func latestStep() async throws {
        let school = SchoolOfTests()
        let words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let sum = Money(roubles: 500)
        let sale = UUID.v7()
        let stories: [(steps: [Notice.Facts], said: String)] = [
            (
                [.asked, .confirmed, .done].map { .transfer($0, destination: "7В", firstDay: school.day) },
                "Теперь учится в новом классе: 7В"
            ),
            ([.asked, .withdrawn].map { .transfer($0, destination: "7В", firstDay: nil) }, "отозван"),
            (
                [
                    .certificate(.reserved(programme: "Хор", certificate: sum, parents: .zero)),
                    .enrolment(.rejected, programme: "Хор", objectionUntil: nil),
                ],
                "отклон"
            ),
            (
                [.movement(.cancelledTopUp, amount: -sum, isChargeback: true), .refund(amount: sum, goods: Notice.endedDispute)],
                "больше не оспаривается"
            ),
        ]
        func matters(_ steps: [Notice.Facts], reversed: Bool) -> [Matter] {
            let notices = steps.enumerated().map { index, facts in
                Notice(
                    id: .v7(), childID: school.masha, schoolID: school.school, day: school.day, at: school.at(9 + index),
                    audience: .guardians, topic: .diary, facts: facts, version: 1)
            }
            return ChildReport(alerts: reversed ? notices.reversed() : notices, about: nil, words).matters
        }
        for story in stories {
            for reversed in [false, true] {
                let told = matters(story.steps, reversed: reversed)
                expectEqual(told.map { $0.line.contains(story.said) && $0.note == nil }, [true], "\(told.map(\.line))")
            }
        }
        let complaint = matters(
            [.complaintAnswer(saleID: sale, items: [], text: "Вернём"), .refund(amount: sum, goods: "Сок", saleID: sale)], reversed: false)
        expectEqual(complaint.map(\.note?.unbound), ["500 ₽ вернули на счёт"])
    }

    @Test("a weekday without a date is one of the coming six days") func weekdays() async throws {
        let words = Words(catalogue: try await SchoolOfTests().parts.pages.catalogue, language: .russian, zone: .moscow)
        let friday = SchoolOfTests().day
        expectEqual([-2, 6, 7].map { words.when(friday + $0, seenFrom: friday).unbound }, ["18 ноября", "в четверг", "27 ноября"])
        expectEqual([3, 10].map { words.title(ofDay: friday + $0, seenFrom: friday).unbound }, ["Понедельник", "Понедельник, 30 ноября"])
    }

    @Test("after a consent and a refusal the refuser is told nothing, and the other parent that the child stays") func trip() async throws {
        let school = TalkingSchool(seed: 5)
        try await school.story { browsers in
            let trip = try await TripClass(browsers)
            let child = school.pupil(0).id
            let mother = try await trip.adult(of: child)
            let father = try await trip.adult(of: child)
            try await mother.say(true)
            try await expect(father.browser.get("/notifier/home").body.unbound.contains("едет («В планетарий», "))
            try await father.say(false)
            try await school.database.execute(
                """
                insert into trip_payment (place_id, child_id, paid_kopecks, unpaid_kopecks, returned_kopecks, version)
                select id, child_id, 0, 0, 45000, 1 from trip_place where trip_id = \(trip.id)
                """)
            let waiting = try await school.database.rows(
                "select distinct person_id from family_change where due_at is not null and person_id = any(\([mother.id, father.id]))",
                as: UUID.self)
            expectEqual(waiting, [mother.id])
            try await expect(!father.browser.get("/notifier/home").body.contains("дано согласие"))
            for page in ["/notifier/home", FamilyChanges.address] {
                try await expect(mother.browser.get(page).body.unbound.contains("отказался другой родитель; 450 ₽ вернули на счёт"))
            }
            for page in ["/notifier/home", FamilyChanges.address] {
                try await expect(father.browser.get(page).body.contains("вы отказались"))
            }
            let now = Date()
            let moves = [Notice.ServiceNews.charged(amount: Money(roubles: 450)), .refunded(amount: Money(roubles: 450))].map { news in
                Notice(
                    id: .v7(), childID: child, schoolID: school.schools[0], day: school.today, at: now, audience: .guardians, topic: .money,
                    facts: .service(news, title: "В планетарий, 1 января"), version: 1)
            }
            let mailed = try await school.database.transaction { tx in
                try Notice.tell(moves, in: tx)
                try PlanAlerts.plan(moves, at: now, in: tx)
                return try tx.rows(
                    "select person_id from alert where channel = 'email' and person_id = any(\([mother.id, father.id]))", as: UUID.self)
            }
            expectEqual(mailed, [])
        }
    }
}
