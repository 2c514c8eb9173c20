import Events
import Foundation
import Kernel
import Mail
import Postgres

@testable import Notifier

extension World {
    /// A letter that the mother got and that names the child, and what the school's office announced to its own people.
    enum OfNotifier {
        private struct Content: Codable {
            var subject = "Секретина"
            var heading = "Пятница"
            var preview = "Секретина"
            var kids: [LetterContent.Kid]
            var staff: [LetterContent.Line] = []
            var school = ""
            var occasion = ""
            var count = 1
        }

        /// A trip of the child alone, as a change of year leaves it.
        private static func settleTrip(_ world: World, in database: Database) async throws -> UUID {
            let id: UUID = .v7()
            let day: Day = SchoolZone.moscow.day(of: Date()) + 5
            let plan = TripPlan(
                destination: "Тайнова", from: day, until: day, leavesAt: .midnight.adding(minutes: 540),
                returnsAt: .midnight.adding(minutes: 840), price: .zero, cancelsMeals: false, asksContact: false,
                notes: "", consent: "Даю согласие")
            try await database.transaction { tx in
                try Announcement(
                    id: id, schoolID: world.school, writtenBy: .v7(), title: "Поездка", text: "",
                    audiences: [Audience(.guardians, world.child)], asksConfirmation: false, publishedAt: Date(),
                    lastDay: day, isWithdrawn: false, readAt: nil, confirmedAt: nil, kind: .trip
                ).publish(in: tx)
                try tx.execute(
                    "insert into question (announcement_id, closes_at) values (\(id), now() + interval '3 days')")
                try plan.store(id, terms: 1, zone: .moscow, in: tx)
            }
            return id
        }

        static func settle(_ world: World, in database: Database) async throws -> StrangerTests.Things {
            let letter = UUID.v7()
            let kid = LetterContent.Kid(
                childID: world.child, sharing: Sharing(guardianWith: [.diary]), childName: "Секретина", className: nil, status: "",
                accent: .sea,
                balance: nil, balanceNote: "", isAlarm: false, groups: [], homeworkTitle: nil, homework: "", files: nil)
            try await database.execute(
                """
                insert into digest (id, person_id, rhythm, day, state, since, until, email, subject, content)
                values (\(letter), \(world.mother), 'daily', current_date, 'sent', now(), now(), 'a@example.org', 'Секретина',
                    \(JSON(Content(kids: [kid]))))
                """)
            let announcement = UUID.v7()
            try await database.execute(
                """
                insert into announcement (id, school_id, written_by, title, body, audiences, asks_confirmation, published_at, last_on)
                values (\(announcement), \(world.school), \(UUID.v7()), 'Секретина', 'Тайнова', \([Audience(.staff, world.school).key]), false, now(),
                    \(SchoolZone.moscow.day(of: Date()) + 1))
                """)
            let trip = try await settleTrip(world, in: database)
            let evening: UUID = UUID.v7()
            try await database.execute(
                """
                with told as (
                    insert into announcement (id, school_id, written_by, title, body, audiences, asks_confirmation,
                        published_at, last_on, kind)
                    select \(evening), school_id, written_by, title, body, audiences, false, now(), last_on, 'evening'
                    from announcement where id = \(announcement) returning id, school_id, last_on),
                asked as (insert into question (announcement_id, closes_at) select id, last_on from told)
                insert into evening
                select id, school_id, last_on, last_on + time '15:00', last_on + time '17:00', 10, 10, 6 from told
                """)
            let news = UUID.v7()
            let event = UUID.v7()
            try await database.execute(
                """
                insert into news_story (id, publisher_id, publisher_kind, publisher_name, school_id, written_by, title, body, published_at)
                values (\(news), \(world.school), 'organisation', 'Школа', \(world.school), \(UUID.v7()), 'Новость', 'Для всех', now())
                """)
            try await database.execute(
                """
                insert into school_event (id, school_id, written_by, title, body, place, people, begins_at, ends_at)
                values (\(event), \(world.school), \(UUID.v7()), 'Концерт', '', 'Зал', 'Для всех', now(), now() + interval '1 hour')
                """)
            let poll: UUID = try await settlePoll(world, in: database)
            let message = UUID.v7()
            let file = UUID.v7()
            try await database.transaction { tx in
                try tx.execute(
                    """
                    insert into message (id, written_by, subject, body, school_ids, audiences, files, sent_at, words)
                    values (\(message), \(world.mother), 'Секретина', 'Тайнова', \([world.school]), '{}', 1, now(), '')
                    """)
                try tx.execute(
                    """
                    insert into message_copy (message_id, person_id, is_sent, is_named, sent_at)
                    values (\(message), \(world.mother), true, false, now()), (\(message), \(world.father), false, true, now())
                    """)
                try tx.execute(
                    """
                    insert into attached_file (id, thing_id, added_by, name, size, added_at)
                    values (\(file), \(message), \(world.mother), 'Секретина.txt', 1, now())
                    """)
                try tx.execute("insert into attached_content (file_id, content) values (\(file), 'x')")
            }
            let appeal = UUID.v7()
            let entry = UUID.v7()
            try await database.transaction { tx in
                try tx.execute(
                    """
                    insert into appeal (id, school_id, written_by, addressee, subject, asked_at, due_on, seen_at)
                    values (\(appeal), \(world.school), \(world.mother), 'school', 'Секретина', now(), current_date + 30, now())
                    """)
                try tx.execute(
                    """
                    insert into appeal_entry (id, appeal_id, written_by, is_answer, body, said_at)
                    values (\(entry), \(appeal), \(world.mother), false, 'Тайнова', now())
                    """)
            }
            let device = UUID.v7()
            // Nothing is sent here.
            try await database.execute(
                """
                insert into push_device (id, person_id, session_id, address, public_key, secret, name, added_at)
                values (\(device), \(world.mother), \(UUID.v7()), 'https://push.invalid/1', '', '', 'Секретина', now())
                """)
            try await database.transaction { tx in
                let application = InformationApplication(
                    personID: world.mother, schoolID: world.school, email: "a@example.org", phone: "+79160001234",
                    day: SchoolZone.moscow.day(of: Date()))
                try application.record(by: UUID.v7(), in: tx)
                let returned = ReturnedAddresses.Returned(
                    personID: world.mother, address: "a@example.org", diagnosis: .troubledMailbox, reason: "Тайнова")
                try ReturnedAddresses.note([returned], at: Date(), in: tx)
            }
            return { _ in
                [
                    "poll": poll,
                    "letter": letter, "announcement": announcement, "message": message, "file": file, "appeal": appeal, "entry": entry,
                    "evening": evening,
                    "device": device, "person": world.mother, "news": news, "event": event,
                    "trip": trip,
                ]
            }
        }

        /// A poll of the child's family alone.
        private static func settlePoll(_ world: World, in database: Database) async throws -> UUID {
            let id: UUID = .v7()
            try await database.transaction { tx in
                try Announcement(
                    id: id, schoolID: world.school, writtenBy: .v7(), title: "Опрос", text: "",
                    audiences: [Audience(.guardians, world.child)], asksConfirmation: false, publishedAt: Date(),
                    lastDay: SchoolZone.moscow.day(of: Date()) + 3, isWithdrawn: false, readAt: nil, confirmedAt: nil,
                    kind: .poll
                ).publish(in: tx)
                try tx.execute("insert into question (announcement_id, closes_at) values (\(id), \(Date() + 86_400))")
                try Poll(
                    id: id, details: "", options: ["Да", "Нет"], allowsSeveral: false, isAnonymous: false,
                    anonymous: Poll.Totals(answers: 0, byOption: [0, 0])
                ).add(in: tx)
            }
            return id
        }
    }
}
