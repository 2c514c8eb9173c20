import Directory
import Events
import Foundation
import Kernel

/// What stands around a page: language, navigation, who is signed in, whom to ask.
struct Frame: Sendable {
    struct School: Sendable {
        struct Contact: Sendable {
            let question: String
            let name: String
            let phone: String
            /// The number as a telephone takes it; nil when none is known.
            let telephone: String?
        }

        let name: String
        let contacts: [Contact]
        /// The address of its policy on personal data.
        let policy: String
    }

    struct Closing: Sendable {
        let text: String
        /// Whether the closing day has come.
        let isClosed: Bool
    }

    /// A terminal's cabinet: the pupil by his code (ID-33), and its large keys.
    struct Kiosk: Sendable {
        let code: String
        let keys: [Signposts.Link]
    }

    /// The language of the templates.
    let texts: Language
    let language: String
    /// The zone of the school's clock, for the one moment that a browser writes itself.
    let zone: String
    let title: String
    let name: String?
    /// The name as it fits above a page: «Ольга Сергеевна» in a family, «В. Н. Сомова» at work.
    let shortName: String?
    /// Nil for whoever is not signed in.
    private(set) var menu: Signposts?
    /// Whether the menu's counters are filled in.
    private(set) var isCounted: Bool = false
    /// The field of the staff's search; nil on a family's pages, at a till and in a roll call.
    let headerSearch: HeaderSearch?
    /// The page's school, for a user who works at several.
    let workplace: PageSchool?
    /// The notices of the page's schools that have a closing day.
    let closings: [Closing]
    let schools: [School]
    var now: String
    let kiosk: Kiosk?
    /// The pages that a family may keep on its telephone, with spaces between them; nil for everybody else.
    let pocket: String?
    /// The number of the forms on this page, for those that are done once.
    let form: String
    /// Why the page's form does not work yet.
    let holdNotice: String?
    let notice: FirstPageNotice?
    /// Whether the shared assets come from the proxy's common address.
    let sharesAssets: Bool
    /// Whether general wording may mention marks and homework.
    let mentionsMarks: Bool
    let hasVideoLessons: Bool
    /// Whether the page asks Access for a running roll call, as the first page of a member of staff does.
    let announcesRollCall: Bool

    /// Service workers store these sections for use offline, and find their files only under the service's own address.
    private static let selfContained: Set<String> = ["till", "roll-call"]

    init(for visit: Visit, title: String, section: String, shownChild: UUID? = nil) {
        let atSchool: Visit = visit.withMenu(ofSection: section)
        let entries = Navigation.entries(for: atSchool)
        pocket = Pocket.pages(of: visit.viewer, among: entries)?.joined(separator: " ")
        texts = visit.language
        language = visit.language.rawValue
        zone = visit.zone.identifier
        self.title = title
        name = visit.isSignedIn ? visit.viewer.name : nil
        let child: UUID? = visit.childOfMenu(showing: shownChild)
        let menu = entries.isEmpty ? nil : Signposts(for: atSchool, entries: entries, section: section, child: child)
        self.menu = menu
        shortName = menu.map { Self.short(visit.viewer, on: $0.side) }
        workplace = PageSchool(for: visit, section: section)
        let shown: [SchoolRecord] = visit.school(ofSection: section).map { [$0] } ?? visit.schools
        let isAtWork: Bool = menu?.side == .work
        let searches: Bool = isAtWork && visit.sections.contains(StaffSearch.section) && !Self.selfContained.contains(section)
        headerSearch = searches ? HeaderSearch(for: visit, section: section) : nil
        closings = menu == nil || isAtWork && shown.count > 1 ? [] : shown.compactMap { Self.closing(of: $0, isAtWork: isAtWork, visit) }
        schools = shown.map { school in
            let contacts = school.contacts.map {
                School.Contact(question: $0.question, name: $0.name, phone: $0.phone, telephone: Self.telephone($0.phone))
            }
            let policy: String = Routes.address("/identity/privacy", query: ["school": school.id])
            return School(name: school.name, contacts: contacts, policy: policy)
        }
        kiosk = visit.guest.map { guest in
            let keys = KioskPlaces.all.map { place in
                Signposts.Link(
                    key: place.section, title: visit.tr(place.title),
                    address: Routes.address("/identity/kiosk/renewal", query: ["to": ReturnPath(place.address)]),
                    icon: "icons/\(place.icon)", isCurrent: place.section == section)
            }
            return Kiosk(code: guest.code, keys: keys)
        }
        form = UUID.v7(at: visit.now).text
        holdNotice = visit.holdNotice
        notice = visit.notice
        mentionsMarks = visit.mentionsMarks
        hasVideoLessons = visit.hasVideoLessons
        announcesRollCall = menu?.isAtStart == true && Self.mayHaveRollCall(visit, besides: section)
        sharesAssets = ProxyOffer.assets.isMade(in: visit.head) && !Self.selfContained.contains(section)
        let format = visit.format
        now = visit.tr("Data as of %@.", "\(format.date(visit.today)), \(format.time(visit.now))")
    }

    /// Returns the frame with the counters of its menu filled in; unchanged without counts.
    func showing(_ counts: [UnreadCount]) -> Frame {
        guard !counts.isEmpty, let links = menu?.counted else { return self }
        var frame: Frame = self
        frame.isCounted = true
        for (place, link) in links.enumerated() {
            frame.menu?.counted[place].drawnCount = counts.first { $0.section == link.unread && $0.count >= 1 }
        }
        return frame
    }

    /// Returns whether the user works at a school with roll calls. The guard's page and the roll call's own show one by themselves.
    private static func mayHaveRollCall(_ visit: Visit, besides section: String) -> Bool {
        let schools: [SchoolRecord] = visit.schools.filter { !$0.isPartner }
        guard !visit.sections.isEmpty, !schools.isEmpty, !["gate", "roll-call"].contains(section) else { return false }
        return Navigation.isConnected("entrance", at: schools)
    }

    private static func closing(of school: SchoolRecord, isAtWork: Bool, _ visit: Visit) -> Closing? {
        guard let day: Day = school.closedOn else { return nil }
        let date: String = visit.format.date(day, thisYear: visit.today.year)
        let isClosed: Bool = school.isClosed(at: visit.now)
        let fact: String = isClosed ? visit.tr("The school has been closed since %@.", date) : visit.tr("The school closes on %@.", date)
        guard isAtWork else { return Closing(text: "\(school.name). \(fact)", isClosed: isClosed) }
        return Closing(text: "\(fact) \(visit.tr("Its records can still be read and exported."))", isClosed: isClosed)
    }

    /// Only a name of exactly three words is known to be surname, given name and patronymic.
    private static func short(_ viewer: Viewer, on side: Signposts.Side) -> String {
        let words = viewer.name.split(separator: " ")
        guard words.count == 3 else { return viewer.name }
        if viewer.isPupil { return "\(words[1]) \(words[0])" }
        return side == .family ? "\(words[1]) \(words[2])" : "\(words[1].prefix(1)).\u{a0}\(words[2].prefix(1)).\u{a0}\(words[0])"
    }

    /// Digits and a leading plus, as a telephone dials.
    private static func telephone(_ phone: String) -> String? {
        let digits = phone.filter { $0.isASCII && ($0.isNumber || $0 == "+") }
        return digits.isEmpty ? nil : digits
    }
}
