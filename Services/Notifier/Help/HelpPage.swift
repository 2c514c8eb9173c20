import Directory
import Web

/// The help page behind the «?» button: instructions, video lessons and frequent questions (SE-23).
///
/// The texts are in the templates; this type selects those that concern the user.
struct HelpPage: Page {
    enum Part: CaseIterable, Sendable {
        case instructions, videos, questions

        var address: String {
            switch self {
            case .instructions: "/notifier/help"
            case .videos: "/notifier/help/videos"
            case .questions: "/notifier/help/questions"
            }
        }

        func isOffered(for visit: Visit) -> Bool { self != .videos || visit.hasVideoLessons }

        func title(for visit: Visit) -> String {
            switch self {
            case .instructions: visit.tr("Instructions")
            case .videos: visit.tr("Video lessons")
            case .questions: visit.tr("Common questions")
            }
        }
    }

    /// The help subjects that concern a user, derived from the sections of the user's menu.
    struct Subjects: Encodable, Sendable {
        let signedIn: Bool
        let parent: Bool
        let pupil: Bool
        let diary: Bool
        let absence: Bool
        let money: Bool
        let cards: Bool
        let contracts: Bool
        let gradebook: Bool
        /// Whether the user teaches, also in a school without marks.
        let teaches: Bool
        let schoolWeek: Bool
        let tests: Bool
        let classMeals: Bool
        let substitutions: Bool
        let till: Bool
        let kitchen: Bool
        let gate: Bool
        let desk: Bool
        let closesMonth: Bool
        let invitations: Bool
        let messages: Bool
        let certificateDesk: Bool
        let municipalStaff: Bool
        let library: Bool
        let orders: Bool
        let yearChange: Bool
        let archive: Bool
        let export: Bool
        let apiKeys: Bool
        let department: Bool
        let caterer: Bool
        let catererStatements: Bool

        init(for visit: Visit) {
            let menu = visit.menuSections
            signedIn = visit.isSignedIn
            pupil = visit.viewer.isPupil
            parent = !pupil && menu.contains("family")
            diary = menu.contains("diary")
            absence = menu.contains("absence")
            money = menu.contains("money")
            cards = menu.contains("security")
            contracts = menu.contains("contracts")
            gradebook = menu.contains("gradebook")
            teaches = visit.sections.contains("gradebook")
            schoolWeek = menu.contains("school-week")
            tests = menu.contains("tests")
            classMeals = menu.contains("class-meals")
            substitutions = menu.contains("substitutions")
            till = menu.contains("till")
            kitchen = menu.contains("menu")
            gate = menu.contains("gate")
            desk = menu.contains("desk")
            closesMonth = desk && menu.contains("month")
            invitations = menu.contains("invitations")
            messages = menu.contains("messages")
            certificateDesk = menu.contains("certificate-desk")
            municipalStaff = menu.contains("municipal-staff")
            library = menu.contains("library-desk")
            orders = menu.contains("orders")
            yearChange = menu.contains("year-change")
            archive = menu.contains("periods")
            export = menu.contains("export")
            apiKeys = menu.contains("api-keys")
            department = menu.contains("department")
            caterer = menu.contains("caterer")
            catererStatements = menu.contains("caterer-statements")
        }
    }

    static let template = "help/show"
    let title: String
    let section = ""
    let parts: LinkRow
    let isInstructions: Bool
    let isVideos: Bool
    let isQuestions: Bool
    let about: Subjects
    let guides: [LinkRow.Link]

    init(_ part: Part, for visit: Visit) {
        title = part.title(for: visit)
        let offered: [Part] = Part.allCases.filter { $0.isOffered(for: visit) }
        parts = LinkRow(visit.tr("Help"), offered.map { LinkRow.Link($0.title(for: visit), $0.address, isCurrent: $0 == part) })
        isInstructions = part == .instructions
        isVideos = part == .videos
        isQuestions = part == .questions
        about = Subjects(for: visit)
        guides = Guide.all(for: visit).map { LinkRow.Link($0.title(for: visit), $0.address) }
    }
}
