import Directory
import Foundation
import Postgres
import Service
import Web

extension IdentityService {
    /// Identity's acts that protect somebody. The triggers named `protects` record them.
    static let protections: ProtectionBook = ProtectionBook(rightsProtections + signInProtections, protectingNobody: otherTables)

    private static let rightsProtections: [Protection] = [
        Protection(
            "parent-rights-ended", in: "rights_ending", listedFor: .managePeople,
            advice: { act, visit in
                let entry: String = try ReapplyEndedRights.entryText(of: act, visit)
                return visit.tr("The parent's rights to the child were ended. If you enrol the two again, end them again: %@.", entry)
            }
        ) { try ReapplyEndedRights(act: $0, outbox: $2).endParentRights(in: $1) },
        Protection(
            "pickup-restricted", in: "pickup_restriction", listedFor: .managePeople,
            advice: { act, visit in
                let entry: String = try ReapplyEndedRights.entryText(of: act, visit)
                return visit.tr("The parent may not collect the child. Enrol whoever is missing, then enter the restriction: %@.", entry)
            }
        ) { try ReapplyEndedRights(act: $0, outbox: $2).restrictPickup(in: $1) },
        Protection("guardianship-ended", in: "guardianship") { try ReapplyEndedRights(act: $0, outbox: $2).endGuardianship(in: $1) },
        Protection("access-narrowed", in: "guardianship") { try ReapplyEndedRights(act: $0, outbox: $2).narrowAccess(in: $1) },
        Protection("role-ended", in: "role_held") { try ReapplyEndedRights(act: $0, outbox: $2).endRole(in: $1) },
        Protection("role-offer-closed", in: "role_offer") { act, tx, _ in
            try tx.execute("delete from role_offer where id = \(act.subjectID())")
        },
        Protection("invitation-revoked", in: "invitation offered_grant") { act, tx, _ in
            try tx.execute(
                "update invitation set revoked_at = \(act.at) where id = \(act.subjectID()) and used_at is null and revoked_at is null")
        },
        Protection("admission-ended", in: "caterer_admission") { try ReapplyEndedRights(act: $0, outbox: $2).endAdmission(in: $1) },
        Protection("school-closed", in: "school") { try ReapplyEndedRights(act: $0, outbox: $2).closeSchool(in: $1) },
        Protection("municipality-left", in: "school") { try ReapplyEndedRights(act: $0, outbox: $2).leaveMunicipality(in: $1) },
        Protection(
            "consent-withdrawn", in: "consent", listedFor: .managePeople,
            advice: { $1.tr("A consent to data processing was withdrawn. Ask the family to decide again.") }
        ) { try ReapplyPrivacy(act: $0, outbox: $2).withdrawConsent(in: $1) },
        Protection("paper-consent-cancelled", in: "consent") { try ReapplyPrivacy(act: $0, outbox: $2).cancelPaperConsent(in: $1) },
        Protection("erasure-requested", in: "deletion_request") { try ReapplyPrivacy(act: $0, outbox: $2).requestErasure(in: $1) },
        Protection("erasure-cancelled", in: "deletion_request") { try ReapplyPrivacy(act: $0, outbox: $2).cancelErasure(in: $1) },
        Protection("person-erased", in: "person forgotten_number") { try ReapplyPrivacy(act: $0, outbox: $2).erase(in: $1) },
    ]

    private static let signInProtections: [Protection] = [
        Protection("password-changed", in: "login password_ticket factor_ticket letter_token") {
            try ReapplySignInChange(act: $0, outbox: $2).blockPassword(in: $1)
        },
        Protection("session-ended", in: "session renewal device") { try ReapplySignInChange(act: $0, outbox: $2).endSession(in: $1) },
        Protection("second-step-set-up", in: "second_factor") { try ReapplySignInChange(act: $0, outbox: $2).setUpSecondStep(in: $1) },
        Protection("second-step-required", in: "school") { act, tx, _ in
            try tx.execute("update school set second_factor = true, second_factor_narrow = false where id = \(act.schoolID)")
        },
        Protection("recovery-code-used", in: "recovery_code") { try ReapplySignInChange(act: $0, outbox: $2).spendRecoveryCode(in: $1) },
        Protection("recovery-codes-replaced", in: "recovery_code") { act, tx, _ in
            try tx.execute("delete from recovery_code where person_id = \(act.personID)")
        },
        Protection("address-replaced", in: "contact") { try ReapplySignInChange(act: $0, outbox: $2).removeAddress(in: $1) },
        Protection("snils-removed", in: "snils") { act, tx, _ in
            try tx.execute("delete from snils where person_id = \(act.personID) and person_id || ' ' || md5(keyed_hash) = \(act.subject)")
        },
        Protection("pin-changed", in: "pin") { try ReapplySignInChange(act: $0, outbox: $2).removePin(in: $1) },
        Protection("terminal-revoked", in: "terminal terminal_visit") { act, tx, _ in
            try RevokeTerminal(id: act.subjectID(), now: act.at).run(in: tx)
        },
        Protection("api-key-ended", in: "api_key api_key_scope") { try ReapplyEndedKeys(act: $0, outbox: $2).apply(in: $1) },
        Protection("api-scope-ended", in: "api_key_scope") { try ReapplyEndedKeys(act: $0, outbox: $2).apply(in: $1) },
    ]

    /// A pupil's leaving and the change of year are among them: a child who is wrongly listed is still looked for.
    private static let otherTables: String = """
        class pupil signing_key guess look merging audit consent_text transfer transfer_part contract particulars certificate
        bank_details list_upload past_class certificate_account certificate_decision pupil_order order_line book_entry year_change
        year_change_class year_change_teacher year_change_decision year_change_newcomer year_change_step year_change_role
        year_change_part list_number post_role former_name school_wording study_certificate study_certificate_request list_completion
        begun_day consent_lapse building machine_check mail_setting data_policy closing_preview former_school_name audit_person
        api_key_use
        """
}
