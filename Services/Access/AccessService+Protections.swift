import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

extension AccessService {
    /// The acts that a restore applies again. The triggers named `protects` record them.
    static let protections: ProtectionBook = ProtectionBook(
        [
            Protection("card-blocked", in: "card") { try restrictCards(to: .blocked, by: $0, in: $1, $2) },
            Protection("card-ended", in: "card") { try restrictCards(to: .ended, by: $0, in: $1, $2) },
            Protection("device-retired", in: "device") { act, tx, outbox in
                _ = try RetireDevice(device: act.subjectID()).run(in: tx, outbox: outbox)
            },
            Protection("device-password-revoked", in: "device") { act, tx, outbox in
                _ = try RenewPassword(device: act.subjectID()).run(in: tx, outbox: outbox)
            },
            Protection(
                "device-password-issued", in: "device", listedFor: .manageDevices,
                advice: { act, visit in
                    visit.tr("The device «%@» cannot sign in. Give it a new password.", try act.details(as: Named.self).title)
                },
                apply: { act, tx, _ in
                    if try Device.device(act.subjectID(), in: tx)?.isEnded == false { throw Protection.Inapplicable.secret }
                }),
            Protection("leave-permission-withdrawn", in: "leave_permission") { act, tx, _ in
                for (id, by) in try act.details(as: [String: UUID].self) {
                    guard let id = UUID(uuidString: id) else { throw Protection.Inapplicable() }
                    // Whoever withdrew it had the right then, so it is not checked again.
                    _ = try LeavePermission.withdraw(id, from: [act.person()], by: by, isTeacher: true, at: act.at, in: tx)
                }
            },
            Protection("early-leave-rule-widened", in: "early_leave_rule") { act, tx, _ in
                let school: UUID = try act.subjectID()
                let grade: Int = try act.details(as: LeaveRule.self).lastGrade
                guard try grade > EarlyLeaveRule.lastGrade(at: school, in: tx) ?? 0 else { return }
                try EarlyLeaveRule.set(lastGrade: grade, at: school, in: tx)
            },
            Protection("visitor-cancelled", in: "visitor") { act, tx, _ in
                try AnnounceVisitor.cancel(act.subjectID(), at: act.at, in: tx)
            },
            // A shortened note ends too, until Journal's republication brings its days.
            Protection("copy-of-ended-release", in: "alone_permission noted_absence trip_place") { act, tx, _ in
                let id: UUID = try act.subjectID()
                for table: SQL in ["alone_permission", "noted_absence", "trip_place"] {
                    try tx.execute("update \(table) set ended = true where id = \(id)")
                }
            },
        ],
        protectingNobody: """
            allow_list allow_list_entry allow_list_version class_hours controller_memory device_message device_silence ended_passage
            fire_mode former_card_status gate_confirmation gate_progress library_book library_copy library_leaver library_loan library_rules
            list_change list_delivery list_school list_user noted_attendance noted_pickup noted_presence own_list own_list_card
            parked_batch passage passage_correction presence presence_report raw_reading reading reading_checkpoint refusal
            roll_call_expected roll_call_sighted roll_call_start roll_call_tick silent_school_day spare_card swept_reading terminal_user
            unsent_gate_mode uptime visit visitor_rules waiting_batch waiting_card wardrobe wardrobe_coat year_change
            """)

    private struct Named: Decodable {
        let title: String
    }

    private struct LeaveRule: Decodable {
        let lastGrade: Int
    }

    private struct CardRestriction: Decodable {
        let value: Int64
        let mask: Int64
        let isByFamily: Bool
        let isByHolder: Bool
    }

    /// A card that the backup does not know opens nothing. A block stays the family's or the holder's to undo, if it was theirs.
    private static func restrictCards(to status: CardStatus, by act: ProtectiveAct, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let restriction: CardRestriction = try act.details(as: CardRestriction.self)
        let number: CardNumber = CardNumber(value: UInt64(bitPattern: restriction.value), mask: UInt64(bitPattern: restriction.mask))
        let isBlock: Bool = status == .blocked
        for card in try Card.alike(number, in: tx) where card.personID == act.personID {
            let change: ChangeCard = ChangeCard(
                card: card.id, status: status, isByFamily: isBlock && restriction.isByFamily,
                pupil: isBlock && restriction.isByHolder ? card.personID : nil)
            try change.run(in: tx, outbox: outbox)
        }
    }
}
