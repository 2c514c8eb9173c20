import Foundation
import Kernel
import Postgres

/// What was done. The raw value stands in the log for good; the words are shown through the catalogue.
enum AuditAction: String, CaseIterable, Sendable, Codable {
    case roleGiven = "role-given"
    case roleOffered = "role-offered"
    case offerDeclined = "offer-declined"
    case offerWithdrawn = "offer-withdrawn"
    case roleTaken = "role-taken"
    case passwordGiven = "password-given"
    case passwordSetByOperator = "password-set-by-operator"
    case loginGiven = "login-given"
    case passwordChanged = "password-changed"
    case loginChanged = "login-changed"
    case nameChanged = "name-changed"
    case addressChanged = "address-changed"
    case accessRecovered = "access-recovered"
    case registered
    case childAdded = "child-added"
    case invitationsIssued = "invitations-issued"
    case invitationRevoked = "invitation-revoked"
    case secondFactorOn = "second-factor-on"
    case secondFactorOff = "second-factor-off"
    case secondFactorReset = "second-factor-reset"
    case recoveryCodesMade = "recovery-codes-made"
    case recoveryCodeUsed = "recovery-code-used"
    case signedOutEverywhere = "signed-out-everywhere"
    case guessesForgotten = "guesses-forgotten"
    case schoolRulesChanged = "school-rules-changed"
    case bankDetailsChanged = "bank-details-changed"
    case municipalityJoined = "municipality-joined"
    case municipalityLeft = "municipality-left"
    case catererAdmitted = "caterer-admitted"
    case admissionChanged = "admission-changed"
    case admissionRemoved = "admission-removed"
    case schoolRenamed = "school-renamed"
    case schoolZoneChanged = "school-zone-changed"
    case schoolClosed = "school-closed"
    case schoolReopened = "school-reopened"
    case rosterImported = "roster-imported"
    case personEntered = "person-entered"
    case personCorrected = "person-corrected"
    case personLeft = "person-left"
    case personReturned = "person-returned"
    case contactsCorrected = "contacts-corrected"
    case parentAdded = "parent-added"
    case parentRemoved = "parent-removed"
    case parentRightsEnded = "parent-rights-ended"
    case parentRightsRestored = "parent-rights-restored"
    case pickupRestricted = "pickup-restricted"
    case pickupRestrictionLifted = "pickup-restriction-lifted"
    case classOpened = "class-opened"
    case classClosed = "class-closed"
    case yearScheduled = "year-scheduled"
    case yearWithdrawn = "year-withdrawn"
    case yearApplied = "year-applied"
    case yearUndone = "year-undone"
    case accessShared = "access-shared"
    case accessChanged = "access-changed"
    case accessRevoked = "access-revoked"
    case merged
    case mergeUndone = "merge-undone"
    case transferRequested = "transfer-requested"
    case transferAccepted = "transfer-accepted"
    case transferConfirmed = "transfer-confirmed"
    case transferRefused = "transfer-refused"
    case transferWithdrawn = "transfer-withdrawn"
    case orderIssued = "order-issued"
    case orderCorrected = "order-corrected"
    case orderCancelled = "order-cancelled"
    case bookCorrected = "book-corrected"
    case schoolExported = "school-exported"
    case fileTaken = "file-taken"
    case categoryGiven = "category-given"
    case categoryCorrected = "category-corrected"
    case categoryTaken = "category-taken"
    case openingBalancesLoaded = "opening-balances-loaded"
    case openingBalancesConfirmed = "opening-balances-confirmed"
    case openingBalancesDeclined = "opening-balances-declined"
    case contractMade = "contract-made"
    case pinGiven = "pin-given"
    case terminalRegistered = "terminal-registered"
    case terminalRevoked = "terminal-revoked"
    case apiKeyIssued = "api-key-issued"
    case apiKeyRevoked = "api-key-revoked"
    case apiKeyAdmitted = "api-key-admitted"
    case apiAdmissionEnded = "api-admission-ended"
    case apiScopeGranted = "api-scope-granted"
    case apiScopeGrantedByOperator = "api-scope-granted-by-operator"
    case apiScopeLapsed = "api-scope-lapsed"
    case apiScopeWithdrawn = "api-scope-withdrawn"
    case apiKeyUsed = "api-key-used"
    case identityLinked = "identity-linked"
    case identityUnlinked = "identity-unlinked"
    case consentGiven = "consent-given"
    case consentWithdrawn = "consent-withdrawn"
    case consentTextPublished = "consent-text-published"
    case dataPolicyPublished = "data-policy-published"
    case paperConsentRecorded = "paper-consent-recorded"
    case paperConsentCancelled = "paper-consent-cancelled"
    case exported
    case deletionRequested = "deletion-requested"
    case deletionCancelled = "deletion-cancelled"
    case erased

    /// English; the catalogue has the Russian.
    var text: String {
        switch self {
        case .roleGiven: "A role was given"
        case .roleOffered: "A role was offered to somebody of another school"
        case .offerDeclined: "An offer of a role was declined"
        case .offerWithdrawn: "An offer of a role was withdrawn"
        case .roleTaken: "A role was taken away"
        case .passwordGiven: "A one-time password was given"
        case .passwordSetByOperator: "The operator reset the password"
        case .loginGiven: "A login was given"
        case .passwordChanged: "The own password was changed"
        case .loginChanged: "The own login was changed"
        case .nameChanged: "The own name was changed"
        case .addressChanged: "The own e-mail address was changed"
        case .accessRecovered: "A new password was chosen by letter"
        case .registered: "Registered by a code"
        case .childAdded: "A child was added by a code"
        case .invitationsIssued: "Invitations were issued"
        case .invitationRevoked: "An invitation was revoked"
        case .secondFactorOn: "The second step was switched on"
        case .secondFactorOff: "The second step was switched off"
        case .secondFactorReset: "The second step was reset"
        case .recoveryCodesMade: "New recovery codes were made"
        case .recoveryCodeUsed: "A recovery code was used"
        case .signedOutEverywhere: "Signed out everywhere"
        case .guessesForgotten: "Wrong attempts were forgotten"
        case .schoolRulesChanged: "The school's rules were changed"
        case .bankDetailsChanged: "Bank details were changed"
        case .municipalityJoined: "The school was put into a municipality"
        case .municipalityLeft: "The school was taken out of its municipality"
        case .catererAdmitted: "A caterer was admitted"
        case .admissionChanged: "The days of a caterer's admission were changed"
        case .admissionRemoved: "A caterer's admission was removed"
        case .schoolRenamed: "The school was renamed"
        case .schoolZoneChanged: "The school's time zone was corrected"
        case .schoolClosed: "The school was closed"
        case .schoolReopened: "The school was reopened"
        case .rosterImported: "The school's lists were imported"
        case .personEntered: "A person was entered"
        case .personCorrected: "A person's data were corrected"
        case .personLeft: "A pupil left the school"
        case .personReturned: "A person came back to the school"
        case .contactsCorrected: "The contacts that the school holds were corrected"
        case .parentAdded: "A parent was added to a pupil"
        case .parentRemoved: "A parent was removed from a pupil"
        case .parentRightsEnded: "A parent's rights were ended"
        case .parentRightsRestored: "The entry that ended a parent's rights was cancelled"
        case .pickupRestricted: "A parent was forbidden to take a child from school"
        case .pickupRestrictionLifted: "A restriction on taking a child from school was lifted"
        case .classOpened: "A class was opened"
        case .classClosed: "A class was closed"
        case .yearScheduled: "The change of year was scheduled"
        case .yearWithdrawn: "The change of year was taken off its day"
        case .yearApplied: "The change of year was applied"
        case .yearUndone: "The change of year was undone"
        case .accessShared: "Access to a child was shared"
        case .accessChanged: "Access to a child was changed"
        case .accessRevoked: "Access to a child was revoked"
        case .merged: "Two accounts were merged"
        case .mergeUndone: "A merge was undone"
        case .transferRequested: "A transfer was asked for"
        case .transferAccepted: "A transfer was accepted for a later day"
        case .transferConfirmed: "A transfer was confirmed"
        case .transferRefused: "A transfer was refused"
        case .transferWithdrawn: "A transfer was withdrawn"
        case .orderIssued: "An order about pupils was written"
        case .orderCorrected: "An order about pupils was corrected"
        case .orderCancelled: "An order about pupils was cancelled"
        case .bookCorrected: "The alphabetical book was corrected"
        case .schoolExported: "The school's data were exported"
        case .fileTaken: "A file was downloaded"
        case .categoryGiven: "A category of free meals was given"
        case .categoryCorrected: "A document of free meals was changed"
        case .categoryTaken: "A category of free meals was taken away"
        case .openingBalancesLoaded: "Opening balances were loaded"
        case .openingBalancesConfirmed: "Opening balances were confirmed"
        case .openingBalancesDeclined: "Opening balances were declined"
        case .contractMade: "A contract was made"
        case .pinGiven: "A PIN was given"
        case .terminalRegistered: "A terminal was registered"
        case .terminalRevoked: "A terminal was revoked"
        case .apiKeyIssued: "A key was issued to a program"
        case .apiKeyRevoked: "A program's key was revoked"
        case .apiKeyAdmitted: "Another school's key was admitted"
        case .apiAdmissionEnded: "The admission of another school's key was ended"
        case .apiScopeGranted: "A key was granted access"
        case .apiScopeGrantedByOperator: "The operator granted a key access in the name of:"
        case .apiScopeLapsed: "A key's access ended with the role of:"
        case .apiScopeWithdrawn: "A key's access was withdrawn"
        case .apiKeyUsed: "A program read data with a key"
        case .identityLinked: "An account of Gosuslugi was linked"
        case .identityUnlinked: "An account of Gosuslugi was unlinked"
        case .consentGiven: "A consent was given"
        case .consentWithdrawn: "A consent was withdrawn"
        case .dataPolicyPublished: "The policy on personal data was published"
        case .paperConsentRecorded: "A paper consent to health data was recorded"
        case .paperConsentCancelled: "The record of a paper consent was cancelled"
        case .consentTextPublished: "A text of consent was published"
        case .exported: "Everything kept was handed out"
        case .deletionRequested: "Deletion was asked for"
        case .deletionCancelled: "Deletion was cancelled"
        case .erased: "Personal data were erased"
        }
    }
}

/// The log of who changed what about whom. It is written in the transaction of the change, so that neither is without the other.
///
/// A trigger refuses every change of a written line. The log holds no names: they stand in the table `person` alone, so whoever is erased
/// there is nameless here too.
enum Audit {
    /// The detail that says who acted, in a line whose author is no user of the school.
    static let authorKey: String = "done by"

    /// Writes one line.
    ///
    /// - Parameters:
    ///   - by: who did it; nil for the installation itself or its operator at the command line.
    ///   - about: whom it concerns.
    ///   - school: whose affair it is besides the schools that the person has to do with at this moment.
    ///   - onlyAt: whose affair alone it is, wherever the person is now.
    ///   - detail: facts by an English word that the catalogue translates: `["role": "cashier", "class": "7 «Б»"]`. Never a name,
    ///     telephone, address, login or secret: the log outlives those whom it is about.
    ///   - id: of a line that may be reported twice; it is written once.
    static func note(
        _ action: AuditAction, by: UUID?, about: UUID? = nil, school: UUID? = nil, onlyAt: [UUID]? = nil,
        detail: [String: String] = [:], at: Date, id: UUID? = nil, in transaction: borrowing Transaction
    ) throws {
        var schools = Set(onlyAt ?? [school].compactMap(\.self))
        if let about, onlyAt == nil { schools.formUnion(try SchoolsOf.person(about, in: transaction)) }
        try transaction.execute(
            """
            insert into audit (id, at, action, by_person_id, about_person_id, schools, detail)
            values (\(id ?? UUID.v7(at: at)), \(at), \(action.rawValue), \(by), \(about), \(schools.sorted { $0.text < $1.text }),
                    \(JSON(detail)))
            on conflict (id) do nothing
            """)
    }
}
