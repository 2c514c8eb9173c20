import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import JournalCore
@testable import Ledger

/// BY-10: each topic of a grant governs its own data, and nothing that is closed is offered. The walk reads the route books, so a new page
/// is searched from its first day.
@Suite("A topic opens its own data and no other") struct TopicSecrecyTests {
    @Test("Journal", .database(JournalService.migrations)) func journal() async throws {
        let walk = TopicWalk()
        let world = walk.world
        let today = walk.today
        let club = UUID.v7()
        try await walk.settle()
        let things = try await World.OfJournal.settle(world, in: walk.database)
        try await walk.database.transaction { tx in
            try tx.script(
                """
                update remark set body = 'Замеченное';
                update absence_note set words = 'Отсутственное';
                update achievement set title = 'Достигнутое';
                update attached_file set name = 'Врачебное.pdf' where thing_id in (select id from absence_note);
                update attached_content set content = 'Диагнозное' where file_id in (select id from attached_file where name like 'Врач%');
                """)
            try tx.execute("update remark set day = \(today)")
            try tx.execute(
                """
                insert into term (id, school_id, name, starts_on, ends_on)
                values (\(UUID.v7()), \(world.school), 'Четверть', \(today - 20), \(today + 20))
                """)
            let chess = GroupChanged(
                groupID: club, schoolID: world.school, version: 1, kind: .club, title: "Шахматы", subject: "Шахматы", classIDs: [],
                members: [GroupMember(personID: world.child)], teachers: [])
            try Directory.apply([Told(chess)], in: tx)
            let outbox = Outbox(service: "journal")
            let lessons = [
                (LessonKey(classID: world.ownClass, day: today, number: 2), "Алгебра", "5 Оценочное"),
                (LessonKey(classID: world.ownClass, day: today, number: 3), "История", "б"),
                (ClubLessons.key(club, today), "Шахматы", "б"),
            ]
            for (key, subject, cell) in lessons {
                let lesson = RecordLesson(
                    slot: key, school: world.school, subject: subject, topic: "Пройденное", homework: "Заданное",
                    works: [LessonWork.first: .init(cells: [world.child: try CellEntry(cell)])], teacher: nil, teacherName: "А. М. Ветрова")
                _ = try lesson.run(at: Date(), in: tx, outbox: outbox)
            }
            let comment = WriteRemark(
                id: .v7(), school: world.school, person: world.child, day: today, subject: nil, text: "Похвальное", isForParentsOnly: false,
                by: .v7(), byName: "А. М. Ветрова")
            try comment.run(at: Date(), in: tx, outbox: outbox)
        }
        try await walk.walk(
            JournalService.self, things,
            [
                .diary: ["Оценочное", "Пройденное", "Заданное", "Похвальное"], .remarks: ["Замеченное"], .portfolio: ["Достигнутое"],
                .attendance: ["Отсутственное", "по болезни", "Пропущенные уроки", "\"б\""], .certificate: ["/applications/"],
            ], shared: ["Врачебное", "Диагнозное"])
    }

    @Test("Canteen", .database(CanteenService.migrations)) func canteen() async throws {
        let walk = TopicWalk()
        let world = walk.world
        try await walk.settle()
        let things = try await World.OfCanteen.settle(world, in: walk.database)
        let menu = ImportMenu(
            try NamedRows(text: "ration,shift,date,meal,dish,yield_g,price_rub\nвсе,,\(walk.today),Обед,Борщ,250,80"), school: world.school)
        let items = [SoldItem(name: "Купленное", quantity: 1, price: Money(kopecks: 4_500), parts: [])]
        try await walk.database.transaction { tx in
            _ = try menu.run(in: tx, outbox: Outbox(service: "canteen"))
            try tx.script("update diet set what = 'Диетное'; update complaint set words = 'Обжалованное'")
            try tx.execute("update sale set items = \(JSON(items)), day = \(walk.today)")
        }
        try await walk.walk(CanteenService.self, things, [.meals: ["Купленное", "Диетное", "Обжалованное", "Не заказано"]])
    }

    @Test("Access", .database(AccessService.migrations)) func access() async throws {
        let walk = TopicWalk()
        let world = walk.world
        try await walk.settle()
        let things = try await World.OfAccess.settle(world, in: walk.database)
        try await walk.database.transaction { tx in
            try tx.script("update device set place = 'Проходное'; update library_book set title = 'Читаемое'")
            try tx.script("update card set written = 'Карточное'")
            try tx.execute(
                """
                insert into passage (id, school_id, device_id, person_id, direction, occurred_at, received_at, day, repaired)
                select \(UUID.v7()), school_id, id, \(world.child), 'entered', now(), now(), \(walk.today), false from device
                """)
        }
        try await walk.walk(
            AccessService.self, things, [.attendance: ["Проходное", "Карточное"], .diary: ["Читаемое"]],
            except: "/access/schools/{school}/books")
    }

    @Test("Ledger", .database(LedgerService.migrations)) func ledger() async throws {
        let walk = TopicWalk()
        let world = walk.world
        let today = walk.today
        let now = Date()
        try await walk.settle()
        let things = try await World.OfLedger.settle(world, in: walk.database)
        // The subsidy pays a part of the first; the second is refused.
        let charges = [Money(kopecks: 4_500), Money(kopecks: 900_000)].map { amount in
            Charge(
                chargeID: .v7(), saleID: .v7(), attempt: 1, personID: world.child, amount: amount, kind: .personal, what: "Купленное",
                soldAt: now)
        }
        let subsidy = GrantSubsidy(
            id: .v7(), child: world.child, title: "Льготное", certificate: "2", issuer: "УСЗН", validFrom: today, validUntil: today + 30,
            purpose: .any, amount: Money(kopecks: 1_000), rhythm: .once, by: world.colleague)
        try await walk.database.transaction { tx in
            try subsidy.run(in: tx, at: now)
            for charge in charges { _ = try tx.decide([charge], at: now) }
        }
        let balance = try await walk.database.read { try $0.account(of: world.child, at: now)?.balance } ?? .zero
        try await walk.walk(
            LedgerService.self, { things($0).merging(["charge": charges[0].chargeID]) { $1 } },
            [.money: ["Кружок", "\"balance\":\(balance.kopecks)"]], shared: ["Купленное", "Льготное"])
    }

    @Test("Identity", .database(IdentityService.migrations)) func identity() async throws {
        let walk = TopicWalk()
        try await walk.settle()
        let things = try await World.OfIdentity.settle(walk.world, in: walk.database).things
        try await walk.database.transaction { tx in
            for (topic, adult) in walk.adults {
                try tx.execute(
                    """
                    insert into person (id, kind, surname, given_name, gender, accent)
                    values (\(adult), 'guardian', 'Орлова', 'Нина', 'female', 'sea')
                    """)
                try tx.execute(
                    """
                    insert into guardianship (guardian_id, child_id, topics, source, granted_by)
                    values (\(adult), \(walk.world.child), \([topic.rawValue]), 'family', \(walk.world.mother))
                    """)
            }
        }
        try await walk.walk(IdentityService.self, things, [:])
    }
}
