import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

@testable import Access
@testable import Canteen
@testable import Ledger

extension World {
    /// Somebody who works at the child's school.
    static let colleague = UUID.v7()

    /// A list that a colleague has brought.
    static func bring(at school: UUID, in database: Database) async throws -> UUID {
        let list = UUID.v7()
        try await database.execute(
            """
            insert into brought_list (id, door, school_id, brought_by, brought_at, file_name, content)
            values (\(list), 'door', \(school), \(colleague), now(), 'Тайнова.csv', \(Data("Секретина".utf8)))
            """)
        return list
    }

    /// A charge of the child's with its refund, a cash-out, a subsidy, a paid service, a card payment and a contract, as routes name them.
    enum OfLedger {
        static func settle(_ world: World, in database: Database) async throws -> StrangerTests.Things {
            let (refund, request, subsidy) = (UUID.v7(), UUID.v7(), UUID.v7())
            let (service, subscription, payment, receipt) = (UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7())
            let now = Date()
            let today = SchoolZone.moscow.day(of: now)
            let outbox = Outbox(service: "ledger")
            let (organisation, order) = (UUID.v7(), UUID.v7())
            let compensation: CompensationChanged = CompensationChanged(
                compensationID: .v7(), version: 1, schoolID: world.school, personID: world.child,
                month: Month(of: today).previous.first, amount: Money(kopecks: 16_804))
            let remittance: UUID = .v7()
            let payee: UUID = .derived(from: world.school, "ledger.provider.школа")
            let contract = FundingRequested(
                contractID: .v7(), version: 1, personID: world.child, organisationID: organisation, programme: "Шахматы", direction: "sport",
                wholePrice: Money(kopecks: 10_000), hours: 1, groupFrom: today, groupUntil: today, from: today, until: today,
                confirmedOn: today, agreedParentsPart: .zero, chargedFrom: today)
            let charge = Charge(
                chargeID: .v7(), saleID: .v7(), attempt: 1, personID: world.child, amount: Money(kopecks: 4_500), kind: .personal, what: "Обед",
                soldAt: now)
            let pupil = PupilChanged(
                personID: world.child, version: 1, schoolID: world.school, classID: world.ownClass, accountNumber: "0000000000",
                pupilCode: "I00000000")
            let holder = MoneyHolder(school: world.school, kind: .school, name: "Школа", details: nil)
            let bank = BankParty(name: "Агент", inn: "7707083893", kpp: "", account: "", bank: "", city: "", bic: "", correspondent: "")
            let agent = MoneyHolder(school: world.school, kind: .agent, name: bank.name, details: bank)
            let grant = GrantSubsidy(
                id: subsidy, child: world.child, title: "Питание", certificate: "1", issuer: "УСЗН", validFrom: today, validUntil: today + 30,
                purpose: .collective, amount: Money(kopecks: 10_000), rhythm: .once, by: colleague)
            try await database.transaction { tx in
                try tx.openBooks(of: world.school, version: 1, zone: .moscow, at: now)
                try WhenPupilAppears(pupil: pupil, version: 1).react(in: tx, outbox, at: now)
                _ = try TopUpAtDesk(id: receipt, child: world.child, amount: Money(kopecks: 50_000), receipt: "1", by: colleague)
                    .run(in: tx, outbox, at: now)
                _ = try tx.decide([charge], at: now)
                try AskRefund(
                    id: refund, chargeID: charge.chargeID, child: world.child, amount: charge.amount, reason: "Ошибка", by: world.mother
                ).run(in: tx, at: now)
                try AskCashOut(id: request, child: world.child, amount: Money(kopecks: 1_000), way: .cashDesk, details: "", by: world.mother)
                    .run(in: tx, outbox, at: now)
                try PaySupplier(id: order, school: world.school, amount: charge.amount, paidOn: today, number: 1, month: nil, by: colleague)
                    .run(in: tx, at: now)
                try KnownCompensation.remember(compensation, version: 1, in: tx)
                try grant.run(in: tx, at: now)
                try WhenFundingIsAsked(request: contract, version: 1).react(in: tx, outbox, at: now)
                try tx.execute(
                    """
                    insert into register_payment (id, register_id, organisation_id, month, amount, is_advance, paid_on,
                        number, reason, made_by, made_at)
                    values (\(remittance), \(world.school), \(organisation), \(today - (today.day - 1)), 100, true,
                        \(today), 1, '', \(colleague), \(now))
                    """)
                try OfferService(
                    id: service, school: world.school, provider: "Школа", title: "Кружок", about: "",
                    terms: .init(rhythm: .visit, from: today - 30, until: nil), price: Money(kopecks: 10_000), places: nil,
                    audience: .init(grades: [], classes: []), by: colleague
                ).run(in: tx, at: now)
                try tx.execute(
                    """
                    insert into provider_order (id, school_id, provider_id, number, day, amount, name, inn, kpp,
                        account, bank, city, bic, correspondent, kbk, oktmo, made_by, made_at)
                    values (\(remittance), \(world.school), \(payee), 2, \(today), 100, 'Школа', '', '', '', '', '',
                        '', '', '', '', \(colleague), \(now))
                    """)
                try tx.execute(
                    """
                    insert into holder_order (id, school_id, other_school_id, debtor, creditor, number, day, amount, payee, made_by,
                        made_at)
                    values (\(remittance), \(world.school), \(world.school), \(JSON(agent)), \(JSON(holder)), 3, \(today), 100,
                        \(JSON(bank)), \(colleague), \(now))
                    """)
                try SubscribeChild(id: subscription, service: service, child: world.child, agreed: nil, by: world.mother)
                    .run(in: tx, outbox, at: now)
                try tx.execute(
                    """
                    insert into card_payment (id, account_id, person_id, school_id, by_id, amount, fee, state, acquirer_id, ask_at, made_at)
                    values (\(payment), \(Account.id(of: world.child)), \(world.child), \(world.school), \(world.mother), 5000, 0, 'open',
                        \(payment.text), \(now + 3_600), \(now))
                    """)
                try tx.execute(
                    """
                    insert into auto_top_up (id, account_id, person_id, by_id, school_id, shop, below, amount, fee, cap, terms,
                        agreed_at, state, by_sbp, check_at)
                    values (\(payment), \(Account.id(of: world.child)), \(world.child), \(world.mother), \(world.school), '1', 1000, 1000,
                        0, 1000, '', \(now), 'paused', true, \(now + 86_400))
                    """)
            }
            let list = try await bring(at: world.school, in: database)
            return { _ in
                [
                    "charge": charge.chargeID, "refund": refund, "request": request, "subsidy": subsidy, "service": service,
                    "subscription": subscription, "payment": payment, "list": list, "receipt": receipt, "organisation": organisation,
                    "order": order, "payout": compensation.compensationID, "remittance": remittance,
                    "payee": payee, "disbursement": remittance, "debt": HolderDebt.id(agent, holder), "consent": payment,
                ]
            }
        }
    }

    /// A product of the school's kitchen, a ban and a diet of the child's, and what was sold to him.
    enum OfCanteen {
        static func settle(_ world: World, in database: Database) async throws -> StrangerTests.Things {
            let (product, diet, sale, complaint) = (UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7())
            let list = try await bring(at: world.school, in: database)
            try await database.execute(
                """
                insert into product (id, school_id, name, product_group, price_kopecks)
                values (\(product), \(world.school), 'Пирожок', 'выпечка', 4500)
                """)
            let ban = Ban(scope: .product, name: "Пирожок")
            let change = ChangeBans(child: world.child, change: .set(ban), by: world.mother)
            _ = try await database.transaction { try change.run(in: $0, Outbox(service: "canteen"), at: Date()) }
            try await database.transaction { tx in
                try ChangeDiets(child: world.child, by: world.mother, isNurse: false)
                    .say(diet, .allergy, "Секретина: орехи", until: nil, in: tx, at: Date())
                try tx.execute(
                    """
                    insert into sale (id, school_id, till_name, person_id, kind, amount_kopecks, items, basket, sold_by, sold_at, day, state)
                    values (\(sale), \(world.school), 'Касса', \(world.child), 'personal', 4500, '[]', '[]', \(world.mother), now(), current_date,
                        'completed')
                    """)
                try tx.execute(
                    """
                    insert into complaint (id, sale_id, person_id, school_id, about, words, said_by, said_at)
                    values (\(complaint), \(sale), \(world.child), \(world.school), 'quality', 'Секретина', \(world.mother), now())
                    """)
            }
            let today = SchoolZone.moscow.day(of: Date())
            let category = MealCategory(
                id: .v7(), schoolID: world.school, title: "Малоимущие семьи", kind: .document, grades: 1...11, meals: [.lunch],
                budget: .municipal, rates: [MealRate(from: today, amount: Money(kopecks: 8_200))])
            let document = MealEntitlement(
                id: .v7(), categoryID: category.id, schoolID: world.school, personID: world.child, documentKind: "Секретина",
                documentNumber: "1", validFrom: today)
            try await database.transaction { tx in
                try SaveCategory(category: category).run(in: tx, outbox: Outbox(service: "canteen"))
                try document.save(by: colleague, in: tx, outbox: Outbox(service: "canteen"))
            }
            let till: UUID = try await database.transaction { tx in
                try RegisterTill(school: world.school, name: "Буфет").run(in: tx, outbox: Outbox(service: "canteen")).tillID
            }
            return { _ in
                [
                    "till": till, "class": world.ownClass,
                    "product": product, "ban": ban.id(of: world.child), "diet": diet, "sale": sale, "list": list, "complaint": complaint,
                    "category": category.id, "document": document.id, "school": world.school,
                ]
            }
        }
    }

    /// A device of the school's and a card of the child's.
    enum OfAccess {
        static func settle(_ world: World, in database: Database) async throws -> StrangerTests.Things {
            let (device, card) = (UUID.v7(), UUID.v7())
            try await database.execute(
                """
                insert into device (id, school_id, name, place, password_hash)
                values (\(device), \(world.school), 'main-door', 'Главный вход', 'x')
                """)
            try await database.execute(
                """
                insert into card (id, person_id, number, value, mask, low16, kind, status)
                values (\(card), \(world.child), '0001', 1, 65535, 1, 'serviceCard', 'active')
                """)
            // A temporary card that the child has.
            let spare = UUID.v7()
            try await database.execute(
                """
                insert into spare_card (id, school_id, label, number, written, value, mask, low16, person_id, card_id, given_on)
                values (\(spare), \(world.school), 1, '0002', 'Секретина', 2, 65535, 2, \(world.child), \(card), current_date)
                """)
            // A book of the library that the child has at home.
            let (book, copy, loan) = (UUID.v7(), UUID.v7(), UUID.v7())
            try await database.transaction { tx in
                try tx.execute(
                    """
                    insert into library_book (id, school_id, kind, title, author, words, added_at)
                    values (\(book), \(world.school), 'fiction', 'Секретина', 'Тайнова', 'секретина', now())
                    """)
                try tx.execute("insert into library_copy (id, book_id, school_id, number) values (\(copy), \(book), \(world.school), '1001')")
                try tx.execute(
                    """
                    insert into library_loan
                        (id, copy_id, book_id, school_id, person_id, lent_on, lent_by, due_on, told_at, told_on)
                    values (\(loan), \(copy), \(book), \(world.school), \(world.child), current_date, \(colleague), current_date + 14, now(),
                        current_date)
                    """)
            }
            // Somebody comes to a colleague.
            let visitor = UUID.v7()
            try await database.execute(
                """
                insert into visitor
                    (id, school_id, number, full_name, purpose, host_person_id, from_on, until_on, announced_by, announced_at)
                values (\(visitor), \(world.school), '100001', 'Секретина', 'Тайнова', \(colleague), current_date, current_date + 1,
                    \(colleague), now())
                """)
            let passage = UUID.v7()
            try await database.execute(
                """
                insert into passage (id, school_id, device_id, person_id, direction, occurred_at, received_at, day, repaired)
                values (\(passage), \(world.school), \(device), \(world.child), 'entered', now() - interval '9 days', now(), current_date - 9, false)
                """)
            let list = try await bring(at: world.school, in: database)
            // A roll call at which the child is ticked.
            let call = UUID.v7()
            try await database.execute("insert into roll_call_start (school_id, id, began_at) values (\(world.school), \(call), now())")
            try await database.execute(
                """
                insert into roll_call_tick (school_id, id, start_id, person_id, is_withdrawn, ticked_by, received_at)
                values (\(world.school), \(UUID.v7()), \(call), \(world.child), false, \(colleague), now())
                """)
            return { _ in
                [
                    "passage": passage, "device": device, "card": card, "spare": spare, "list": list, "book": book, "copy": copy, "loan": loan,
                    "visitor": visitor, "call": call,
                ]
            }
        }
    }
}
