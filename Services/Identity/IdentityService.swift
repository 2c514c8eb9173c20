import ArgumentParser
import Directory
import Events
import Foundation
import HTTPTypes
import Lists
import Messaging
import Service
import ServiceLifecycle
import Web

/// Who people are: schools, classes, pupils, guardians and staff, what they may do, and how they come in.
///
/// Of the others it hears what goes with a pupil who moves, who looked at which child, where banks send money, and certificates. Its own
/// Directory is filled by its own events, so that the one decision is the same here as everywhere. Everything it knows leaves as whole states with
/// versions; tokens leave in a cookie.
@main struct IdentityService: SchoolService {
    static let name = "identity"
    static let bundle = Bundle.module

    static let borrowedMigrations = [ListTables.migrations]

    static func main() async { await run() }

    static let settings = PortalSettings.keys + [
        SecretBox.setting, SecretBox.previousSetting, SecondStepRule.setting,
        Setting("contract.agent", "Payee in printed contracts until a school names its own (SC-08)", default: Cabinet.standardAgent)
    ]

    static func checks(_ parts: Parts) -> [ReadinessCheck] { [ConfiguredPortal.check(parts), OverwrittenPeople.check(parts.database)] }

    static func hearings(_ parts: Parts) -> [Hearing] {
        [
            DirectoryParts.hearing(queue: "identity.directory", groups: true), WhenPartIsTransferred.hearing,
            WhenChildrenAreLookedAt.hearing,
            WhenBankDetailsChange.hearing(AccessLetters(outbox: parts.outbox, publicAddress: parts.publicAddress)),
            WhenCertificateChanges.hearing, WhenFileLeaves.hearing, WhenCategoryIsEdited.hearing, WhenOpeningListIsReviewed.hearing,
            WhenYearIsFollowed.hearing, MailSetting.hearing, ClosingPreview.hearing,
        ]
    }

    static func routes(_ parts: Parts) -> RouteBook {
        let cabinet = Cabinet(parts)
        var book = RouteBook(service: name, logFile: { try WhenFileLeaves.record($0, in: $1) })
        SignInRoutes(cabinet: cabinet).add(to: &book)
        GosuslugiRoutes(cabinet: cabinet, signIn: SignInRoutes(cabinet: cabinet)).add(to: &book)
        SnilsRoutes(cabinet: cabinet).add(to: &book)
        let signIn: SignInRoutes = SignInRoutes(cabinet: cabinet)
        RegistrationRoutes(cabinet: cabinet) { try await signIn.enterRegistered($0, $1) }.add(to: &book)
        RecoveryRoutes(cabinet: cabinet).add(to: &book)
        ProfileRoutes(cabinet: cabinet).add(to: &book)
        ConfirmationRoutes(cabinet: cabinet).add(to: &book)
        PeopleRoutes(cabinet: cabinet).add(to: &book)
        SearchPage.add(to: &book, parts.database)
        EntryRoutes(cabinet: cabinet).add(to: &book)
        ClassAndStaffRoutes(cabinet: cabinet).add(to: &book)
        BuildingForms(database: parts.database, outbox: parts.outbox).add(to: &book)
        ListRoutes(cabinet: cabinet, pages: parts.pages).add(to: &book)
        YearChangeRoutes(cabinet: cabinet).add(to: &book)
        InvitationRoutes(cabinet: cabinet).add(to: &book)
        TransferRoutes(cabinet: cabinet).add(to: &book)
        OrderRoutes(cabinet: cabinet).add(to: &book)
        StudyCertificateRoutes(cabinet: cabinet).add(to: &book)
        BookRoutes(cabinet: cabinet, pages: parts.pages).add(to: &book)
        SchoolExport.add(to: &book, cabinet)
        RosterAPI.add(to: &book)
        KioskRoutes(cabinet: cabinet).add(to: &book)
        TerminalRoutes(cabinet: cabinet).add(to: &book)
        ContractRoutes(cabinet: cabinet).add(to: &book)
        ProofRoutes(cabinet: cabinet).add(to: &book)
        SchoolRulesRoutes(database: parts.database, outbox: parts.outbox).add(to: &book)
        PeopleNeeds.add(to: &book, parts.database)
        SecondStepRoutes(cabinet: cabinet).add(to: &book)
        SecondFactorRoutes(cabinet: cabinet).add(to: &book)
        StaffRoutes(cabinet: cabinet).add(to: &book)
        RoleOfferRoutes(cabinet: cabinet).add(to: &book)
        PartnerStaffRoutes(cabinet: cabinet, kind: .municipality).add(to: &book)
        PartnerStaffRoutes(cabinet: cabinet, kind: .caterer).add(to: &book)
        AdmissionRoutes(cabinet: cabinet).add(to: &book)
        APIKeyRoutes(cabinet: cabinet).add(to: &book)
        GuessRoutes(cabinet: cabinet).add(to: &book)
        AuditRoutes(database: parts.database).add(to: &book)
        ConsentRoutes(cabinet: cabinet).add(to: &book)
        PolicyRoutes.add(to: &book, cabinet.database)
        PaperConsentForms(database: cabinet.database, outbox: cabinet.outbox).add(to: &book)
        ClassListRoutes(cabinet: cabinet).add(to: &book)
        ExportRoutes(cabinet: cabinet).add(to: &book)
        CertificateRoutes(cabinet: cabinet, pages: parts.pages).add(to: &book)
        CertificateDeskRoutes(parts: parts).add(to: &book)
        ModuleRoutes(cabinet: cabinet).add(to: &book)
        VersionsPage.add(to: &book, parts.database)
        FamilyRoutes(cabinet: cabinet).add(to: &book)
        LookRoutes(cabinet: cabinet).add(to: &book)
        MergingRoutes(cabinet: cabinet).add(to: &book)
        protections.add(to: &book, parts.database, parts.outbox)
        book.promise(.post, promisedForms)
        book.askAgain(before: .get, "/identity/schools/{school}/export.zip")
        return warning(.office, in: book, parts)
    }

    private static var promisedForms: KeyValuePairs<String, String> {
        [
            "/identity/sign-in": "Signs in with a login and a password.",
            "/identity/sign-in/second-step": "Completes a sign-in with the second step's code.",
            "/identity/session/renewal": "Renews the session's token.",
            "/identity/session/proof": "Proves the user's identity again, before a sensitive action.",
            "/identity/schools/{school}/gradebook": "Sets whether the school keeps its marks here or in another system.",
            "/identity/schools/{school}/modules": "Sets which modules the school uses.",
            "/identity/transfers/{transfer}/confirmation": "Confirms a pupil's transfer between schools.",
            "/identity/schools/{school}/lists": "Uploads the school's lists for a preview.",
            "/identity/schools/{school}/lists/{upload}": "Imports the lists that were uploaded.",
        ]
    }

    static let republications: [Republication] = [
        .of(SchoolChanged.self, revision: 6) { try PeopleFacts.schools(.page($0), in: $1) },
        .of(ClassChanged.self) { try PeopleFacts.classes(.page($0), in: $1) },
        .of(PersonChanged.self, revision: 2) { try PeopleFacts.people(.page($0), in: $1) },
        .of(PupilChanged.self, revision: 3) { try PeopleFacts.pupils(.page($0), in: $1) },
        .of(RightsChanged.self, revision: 5) { try PeopleFacts.rights(.page($0), in: $1) },
        .of(ContactChanged.self, revision: 2) { try PeopleFacts.contacts(.page($0), in: $1) },
        .of(ListedPhoneChanged.self, revision: 2) { try PeopleFacts.listedPhones(.page($0), in: $1) },
        .of(TransferChanged.self, TransferFacts.page),
        .of(PupilOrderChanged.self, Orders.page),
        .of(PersonalFileChanged.self, PublishPersonalFiles.page),
        .of(ConsentChanged.self, revision: 2, ConsentFacts.page),
        .of(YearChangeChanged.self, YearChangeFacts.page),
        .of(PersonErased.self, ErasePerson.facts),
        .of(ParticularsChanged.self, ParticularsFacts.page),
        .of(CertificatePrinted.self, PublishStoredCertificates.printed),
        .of(SigningKeyChanged.self, SigningKeys.page),
        .of(APIKeyChanged.self, APIKeyFacts.page),
    ]

    static func work(_ parts: Parts) -> [any ServiceLifecycle.Service] {
        let context = JobContext(parts)
        return [
            DueYearChanges(context: context), Housekeeping(context: context), DeleteOldLists(context: context),
            DueOrders(context: context), PublishPersonalFiles(context: context), PublishStoredCertificates(context: context),
            DueRightsEndings(context: context), DueTransfers(context: context), MeasureMachines(context: context),
            EraseMergedAccounts(context: context), DuePlacements(context: context),
        ]
    }

    static let commands: [any AsyncParsableCommand.Type] = [
        FoundSchoolCommand.self, ImportRosterCommand.self, InviteCommand.self, SetPasswordCommand.self,
        ImportSnilsCommand.self, ResealSecretsCommand.self, WaitingTransfersCommand.self,
        FoundMunicipalityCommand.self, FoundCatererCommand.self, PlaceSchoolCommand.self, SchoolCommand.self, APIKeyCommand.self,
    ]
}
