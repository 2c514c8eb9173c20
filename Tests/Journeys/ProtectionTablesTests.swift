import Directory
import Events
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Notifier

/// `GiverTests` compares the services' givers with their schemas, so a new table cannot pass both suites unanswered.
@Suite("Every table that names who gave or ordered says whether the other guardians are told at once") struct ProtectionTablesTests {
    private enum Answer {
        /// The service sends `ReportWeakening` with these kinds.
        case reported([WeakeningKind])
        /// Notifier takes the change from this event.
        case heard(any Event.Type)
        /// Nobody is told at once, for this reason.
        case untold(String)
    }

    private let books: [String: GiverBook] = [
        "identity": IdentityService.givers, "ledger": LedgerService.givers, "canteen": CanteenService.givers,
        "access": AccessService.givers, "journal": JournalService.givers, "notifier": NotifierService.givers,
    ]

    /// The answers for each service's tables. The tables of a school's own decisions need none.
    private let answers: [String: KeyValuePairs<String, Answer>] = [
        "identity": [
            "invitation": .reported([.adultInvited]),
            "guardianship": .reported([.adultAccessWidened]),
            "consent": .reported([.healthConsentWithdrawn]),
            "transfer deletion_request contract": .untold("The school decides, and nothing changes before it does."),
            "pickup_restriction rights_ending": .untold("Only the office enters and lifts them."),
            "api_key_scope": .untold("Only staff grant a scope."),
            "pin": .untold("It lets the child himself into the school's terminal."),
            "study_certificate_request particulars snils audit": .untold("They neither protect the child nor move money."),
        ],
        "ledger": [
            "limit_change": .reported([.limitRaised, .limitLifted]),
            "cash_out": .reported([.payoutRequested]),
            "transfer": .reported([.moneyTransferred]),
            "subscription charge certificate_command": .untold("They pay for what the child gets."),
            "auto_top_up auto_debit card_payment card_advance card_offset refund_request": .untold("They bring money to the account."),
            "card_refund": .untold("The accountant returns a payment to the card that it came from."),
        ],
        "canteen": [
            "diet": .reported([.allergyEnded, .dietEnded, .allergyEndRequested, .dietsHidden]),
            "ban": .reported([.productBanLifted, .groupBanLifted]),
            "meal_wish replaced_wish lapsed_giver": .untold("A meal order is reported with the family's ordinary changes."),
            "complaint sale cash_sale relayed_sale": .untold("They concern what the child has bought."),
        ],
        "access": [
            "leave_permission": .reported([.earlyLeavePermitted]),
            "noted_absence": .heard(AbsenceNoteChanged.self),
            "alone_permission": .heard(PickupPermissionChanged.self),
            "visitor visit": .untold("A visit gives no right to a child."),
            "library_loan fire_mode passage_correction roll_call_start roll_call_tick": .untold("Only staff enter them."),
        ],
        "journal": [
            "pickup_permission": .heard(PickupPermissionChanged.self),
            "absence_note": .untold("A note is reported with the family's ordinary changes."),
            "study_application study_contract contract_funding application_data child_certificate navigator_child":
                .untold("They enrol the child in a programme, and pay for what he gets."),
            "door_press": .untold("Only staff enter it."),
            "convenient_address achievement programme_rating submission_version": .untold("They neither protect the child nor move money."),
        ],
        "notifier": [
            "trip_answer trip_place poll_answer evening_meeting evening_wait evening_released_meeting":
                .untold("An answer or a booking is reported with the family's ordinary changes."),
            "paused_top_up appeal appeal_entry message contact information_application family_change staff_notice":
                .untold("They neither protect the child nor move money."),
        ],
    ]

    @Test("PR-1: each table of a family's acts has one answer, and no answer names a table that is gone") func tables() {
        for (service, book) in books {
            let answered: [String] = (answers[service] ?? [:]).flatMap { $0.key.split(separator: " ").map(String.init) }
            expectEqual(answered.sorted(), book.tables.filter { $0.fate != .isSchools }.map(\.name).sorted(), "\(service)")
        }
    }

    @Test("PR-1: each kind of report belongs to a table, and can reach Notifier from that table's service") func kinds() throws {
        let senders: [String] = try #require(EventCatalogue.commands.first { $0.command.name == ReportWeakening.name }).senders
        let heard: [String] = try #require(EventCatalogue.listeners.first { $0.service == "notifier" }).facts.map { $0.name }
        // The table of cards does not name who has blocked one.
        var kinds: Set<WeakeningKind> = [.cardUnblocked]
        for (service, own) in answers {
            for (tables, answer) in own {
                switch answer {
                case .reported(let reported):
                    kinds.formUnion(reported)
                    expect(senders.contains(service), "\(service) cannot report \(tables)")
                case .heard(let event): expect(heard.contains(event.name), "Notifier does not hear of \(tables)")
                case .untold: continue
                }
            }
        }
        expectEqual(kinds, Set(WeakeningKind.allCases))
    }
}
