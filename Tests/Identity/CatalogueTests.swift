import Events
import Foundation
import Kernel
import Messaging
import Testing
import Web

@testable import Directory
@testable import Identity

@Suite("Catalogue and templates") struct CatalogueTests {
    private static let folder = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent().appending(path: "Services/Identity")

    private static func files(_ suffix: String) throws -> [(path: String, text: String)] {
        let paths = FileManager.default.enumerator(atPath: folder.path)?.compactMap { $0 as? String } ?? []
        return try paths.filter { $0.hasSuffix(suffix) }.sorted()
            .map { ($0, try String(contentsOf: folder.appending(path: $0), encoding: .utf8)) }
    }

    @Test("Everything a reader can see has its Russian")
    func complete() throws {
        let pages = try Pages(IdentityService.bundle, prefix: "/identity")
        var texts: [String] = []
        for file in try Self.files(".mustache") {
            texts += file.text.matches(of: /\[\[(.+?)\]\]/).map { String($0.output.1) }.filter { !$0.hasPrefix("asset:") && !$0.hasPrefix("module:") }
        }
        for file in try Self.files(".swift") {
            texts += file.text.matches(of: /\btr\(\s*"((?:[^"\\]|\\.)*)"/).map { String($0.output.1) }
            texts += file.text.matches(of: /\bProblem\(\s*[\w.]+,\s*"([^"]+)"/).map { String($0.output.1) }
            texts += file.text.matches(of: /FieldMessage\("((?:[^"\\]|\\.)*)"/).map { String($0.output.1) }
            texts += file.text.matches(of: /(?:wrong\["[a-z]+"\] = |fields: \[\s*"[a-z]+": |"children": |"code": |\.refused\()"([A-Z][^"]*)"/)
                .map { String($0.output.1) }
            for match in file.text.matches(of: /trn\([^,]+, "([^"]+)"/) { #expect(pages.catalogue.hasPlural(String(match.output.1))) }
        }
        // What is said of lines in the school's lists.
        let folders = ["Enrolment/Roster/", "Parents/Certificates/", "Paperwork/AlphabeticalBook/", "YearChange/"]
        for file in try Self.files(".swift") where folders.contains(where: file.path.hasPrefix) {
            texts += file.text.matches(of: /(?:\.refused|LineRefused|Sentence|refused)\(\s*"([^"\\]+)"|otherNumber = "([^"]+)"/)
                .compactMap { ($0.output.1 ?? $0.output.2).map(String.init) }
        }
        texts += RosterKind.allCases.map(\.title) + EntryRefused.allCases.map(\.text)
        texts += OrderRefused.allCases.map(\.text) + OrderKind.allCases.map(\.title) + LeavingReason.allCases.map(\.title)
        texts += YearRefused.allCases.map(\.text) + YearDecision.allCases.map(\.title)
        texts += PasswordRefused.allCases.map(\.text)
        let search: SearchCatalogue = .shared
        texts += search.actions.map(\.title) + search.actions.compactMap(\.hint) + search.guides.map(\.title)
        texts += NamedPaper.allCases.map(\.title) + APIScope.allCases.map(\.title)
        texts += AuditAction.allCases.map(\.text) + AppointmentRefused.allCases.map(\.text) + DeletionRefused.allCases.map(\.text)
        texts += ConsentPurpose.allCases.map(\.text) + [ConsentState.open, .given, .outdated, .withdrawn].map(\.text)
        for record in PersonalRecord.all {
            texts += [record.title] + record.columns.map(\.label)
            if case .kept(let why) = record.end { texts.append(why) }
        }
        texts += [LoginRefused.tooShort, .tooLong, .hasSigns, .isTaken].map(\.text)
        texts += [InvitationRefused.unknown, .used, .expired, .revoked, .belowRole, .rightsEnded].map(\.text)
        texts += RightsEnding.PaperKind.allCases.map(\.title)
        texts += InvitationKind.allCases.map(\.text)
        texts += NameRule.Fault.allCases.map(\.text)
        texts += TransferRefused.allCases.map(\.text) + TransferRoutes.done.values
        texts += SetPin.Refused.allCases.map(\.text) + EnterSignature.Refused.allCases.map(\.text)
        texts += Particulars.Item.allCases.map(\.text) + SchoolModule.all.flatMap { [$0.title] + $0.sections }
        texts += Topic.allCases.flatMap { [$0.english, $0.opens(withMarks: true), $0.opens(withMarks: false), $0.rawValue] }
        texts += LookSection.all + MergingRefused.all.map(\.text)
        for file in try Self.files(".swift") {
            texts += file.text.matches(of: /\["(?:topic|until|label|child)"\](?: = |: )"([A-Z][^"]*)"/).map { String($0.output.1) }
            // What stands above a page after a step, by the word in its address.
            texts += file.text.matches(of: /"[a-zA-Z-]+": "([A-Z][^"]*[.?!])"/).map { String($0.output.1) }
        }
        #expect(texts.count > 150)
        let missing = Set(texts).filter { !pages.catalogue.hasText($0) }.sorted()
        #expect(missing == [])
    }

    @Test("No template has an inline style or script")
    func noInlineCode() throws {
        for file in try Self.files(".mustache") {
            #expect(!file.text.contains("style="), "\(file.path)")
            let withoutAssets = file.text.replacing(#/<script src="\[\[asset:[a-z-]+\.js\]\]" defer></script>/#, with: "")
            #expect(!withoutAssets.contains("<script"), "\(file.path)")
            #expect(file.text.firstMatch(of: /\son[a-z]+="/) == nil, "\(file.path)")
        }
    }

    @Test("A browser's name is read from what it says of itself")
    func browserNames() {
        #expect(BrowserName("Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0").text == "Firefox, Linux")
        #expect(BrowserName("Mozilla/5.0 (Linux; Android 16) AppleWebKit/537.36 Chrome/140.0 Mobile Safari/537.36").text == "Chrome, Android")
        #expect(BrowserName("").text == "")
    }

    @Test("After signing in only a path of ours is followed")
    func local() {
        for path in ["/", "/journal/diary?week=2026-11-16", "/ledger/children/x"] { #expect(SignInRoutes.local(path) == path) }
        for path in ["//evil.example", "https://evil.example", "/\\evil.example", "/a\nSet-Cookie: x", "", "journal", "/a b"] {
            #expect(SignInRoutes.local(path) == nil, "\(path)")
        }
        #expect(Routes.address("/identity/sign-in", query: ["to": ReturnPath("/a?b=c&d")]) == "/identity/sign-in?to=/a%3Fb%3Dc%26d")
    }

    @Test("SC-03: staff see the sections their roles open")
    func sections() {
        #expect(
            StaffSections.of([.curator]) == [
                "timetable", "substitutions", "groups", "cards", "people", "invitations", "transfers", "arrivals", "devices",
                "tills", "staff", "meals",
                "consents", "my-books", "my-account", "visitors", "roll-call", "early-leave", "orders", "year-change",
                "leavers", "movement", "study",
            ])
        #expect(
            StaffSections.of([.director]) == [
                "gradebook", "timetable", "substitutions", "class", "groups", "gate", "refunds", "catalogue", "transfers",
                "arrivals", "staff", "meals",
                "consents", "categories", "my-books", "my-account", "visitors", "roll-call", "early-leave", "fire", "month", "orders", "school", "periods",
                "reports", "year-change",
                "export", "leavers", "movement", "study", "api-keys",
            ])
        #expect(
            StaffSections.of([.classTeacher, .subjectTeacher]) == [
                "gradebook", "timetable", "class", "groups", "class-meals", "class-books", "class-services", "invitations", "arrivals", "meals",
                "consents", "my-books", "my-account", "visitors", "roll-call", "early-leave", "reports",
            ])
        #expect(
            StaffSections.of([.cashier]) == ["timetable", "till", "refunds", "meals", "my-books", "my-account", "visitors"])
        #expect(
            StaffSections.of([.librarian])
                == ["timetable", "library-desk", "meals", "my-books", "my-account", "visitors", "roll-call"])
    }

    @Test(
        "Each role begins at what it does all day; a school without that module, at the next best",
        arguments: [
            (Role.classTeacher, "/journal/my-class", "/journal/my-class"), (.subjectTeacher, "/journal/gradebook", "/journal/gradebook"),
            (.deputyHead, "/journal/school", "/journal/school"), (.director, "/journal/school", "/journal/school"),
            (.socialPedagogue, "/journal/my-class", "/journal/my-class"), (.psychologist, "/journal/my-class", "/journal/my-class"),
            (.nurse, "/canteen/diets", "/identity/consents"), (.librarian, "/access/library-counter", "/identity/profile"),
            (.secretary, "/identity/people", "/identity/people"), (.curator, "/identity/people", "/identity/people"),
            (.tutor, "/canteen/class-meals", "/identity/profile"), (.cashier, "/canteen/till", "/identity/profile"),
            (.kitchen, "/canteen/kitchen/portions", "/identity/profile"), (.gateGuard, "/access/inside", "/identity/profile"),
            (.accountant, "/ledger/desk", "/ledger/certificate-money"), (.operatorOfSystem, "/access/devices", "/identity/staff"),
        ])
    func firstPages(_ role: Role, _ address: String, _ without: String) {
        func person(_ children: [SignedInPerson.Child] = []) -> SignedInPerson {
            SignedInPerson(
                id: UUID.v7(), name: PersonName(surname: "Зуева", given: "Вера"), rightsNumber: 1, language: "ru", isPupil: false,
                children: children, roles: [role], closed: [])
        }
        func school(_ modules: [String]) -> SchoolRecord {
            SchoolRecord(id: .v7(), name: "Школа", zone: .moscow, modules: modules, contacts: [])
        }
        #expect(StaffSections.start(of: person(), at: [school([])]) == address)
        #expect(StaffSections.start(of: person(), at: [school(["management"])]) == without)
        let child = SignedInPerson.Child(id: .v7(), name: "Маша", accent: .sea)
        #expect(StaffSections.start(of: person([child]), at: [school([])]) == address)
    }

    @Test(
        "Of several roles the first of the list counts, whatever else the others open",
        arguments: [
            ([Role.classTeacher, .subjectTeacher], "/journal/gradebook"), ([.subjectTeacher, .deputyHead], "/journal/school"),
            ([.kitchen, .tutor], "/canteen/class-meals"), ([.cashier, .kitchen], "/canteen/kitchen/portions"), ([.curator, .nurse], "/canteen/diets"),
        ])
    func severalRoles(_ roles: [Role], _ address: String) {
        let person = SignedInPerson(
            id: UUID.v7(), name: PersonName(surname: "Зуева", given: "Вера"), rightsNumber: 1, language: "ru", isPupil: false, children: [],
            roles: roles, closed: [])
        #expect(StaffSections.start(of: person, at: []) == address)
    }

    @Test("Whoever has only leavers keeps a way home, and begins there unless he works at a school")
    func onlyLeavers() {
        func parent(_ roles: [Role]) -> SignedInPerson {
            SignedInPerson(
                id: UUID.v7(), name: PersonName(surname: "Зуева", given: "Вера"), rightsNumber: 1, language: "ru",
                isPupil: false, children: [], roles: roles, closed: [],
                leavers: [.init(id: .v7(), name: "Анна", accent: .sea)])
        }
        #expect(StaffSections.of(parent([])) == ["my-children"])
        #expect(StaffSections.start(of: parent([]), at: []) == "/")
        #expect(StaffSections.of(parent([.subjectTeacher])).contains("my-children"))
        #expect(StaffSections.start(of: parent([.subjectTeacher]), at: []) == "/journal/gradebook")
    }

    @Test("No role was forgotten: each has a first page that its own permissions open")
    func everyRole() {
        let roles: [Role] = Role.ofSchools + Role.ofCaterers + [.educationOfficer]
        for role in roles { #expect(!StaffSections.of([role]).isEmpty, "\(role.rawValue)") }
    }

    @Test("Every state that others hear can be said again")
    func republications() {
        #expect(Set(IdentityService.republications.map(\.name)) == [
            "identity.school.changed.v1", "identity.class.changed.v1", "identity.person.changed.v1", "identity.pupil.changed.v1",
            "identity.rights.changed.v1", "identity.contact.changed.v1", "identity.signing-key.changed.v1",
            "identity.transfer.changed.v1", "identity.consent.changed.v1", "identity.person.erased.v1",
            "identity.particulars.changed.v1", "identity.certificate.printed.v1", "identity.pupil-order.changed.v1",
            "identity.year-change.changed.v1", "identity.personal-file.changed.v1", "identity.listed-phone.changed.v1",
            "identity.api-key.changed.v1",
        ])
    }
}
