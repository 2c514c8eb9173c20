import Directory
import Events
import Foundation
import Kernel
import Web

/// Writes the findings of a search as its page shows them.
struct SearchResults {
    typealias Hit = SearchPage.Hit
    typealias Group = SearchPage.Group

    /// The most people of one kind; the largest class fits.
    static let maximumPeople: Int = 40
    private static let maximumActions: Int = 6
    private static let maximumGuides: Int = 3
    /// The most actions beside one pupil or class.
    private static let maximumLinks: Int = 2

    let scope: SearchScope
    let found: SearchFindings
    let candidates: SearchCandidates
    let labels: ClassmateLabels
    let helpers: [Set<Role>: [PersonRecord]]

    private var visit: Visit { scope.visit }
    private var school: UUID { scope.school.id }
    private var powers: Powers { candidates.links.powers }

    /// The groups that have hits. A text that is all words of the catalogue has its actions first.
    var groups: [Group] {
        let classes: Group = Group(key: "classes", title: visit.tr("Classes"), hits: found.query.classes.compactMap(hit(of:)))
        let people: [Group] = [
            group(.pupil, "pupils", visit.tr("Pupils")), group(.staff, "staff", visit.tr("Staff")),
            group(.parent, "parents", visit.tr("Parents")), group(.leaver, "leavers", visit.tr("Have left")),
        ]
        let actions: Group = Group(key: "actions", title: visit.tr("Actions and sections"), hits: gradebooks + actionsAndSections)
        let guides: Group = Group(
            key: "guides", title: visit.tr("Instructions"),
            hits: found.guides.prefix(Self.maximumGuides).map { Hit(name: visit.tr($0.title), address: $0.address) })
        let namesNobody: Bool = !found.query.words.isEmpty && found.query.words.allSatisfy(SearchCatalogue.shared.knows)
        let middle: [Group] = namesNobody ? [actions] + people : people + [actions]
        return ([classes] + middle + [guides]).filter { !$0.hits.isEmpty }
    }

    /// Whether the text may name a pupil or a class that is not among the results.
    var mayMissSomebody: Bool {
        guard found.people.isEmpty else { return false }
        return groups.isEmpty || !found.unexplained.isEmpty || found.query.classes.contains { hit(of: $0) == nil }
    }

    // MARK: People and classes

    private func hit(of record: ClassRecord) -> Hit? {
        let links: [SearchPage.Link] = links(\.ofClass, about: record.id) { powers.may($0, at: school, inClass: record.id) }
        let address: String? = candidates.links.schoolClass(record)
        return address == nil && links.isEmpty
            ? nil : Hit(name: record.name.text, address: address, links: links.filter { $0.address != address })
    }

    private func group(_ kind: SearchCandidate.Kind, _ key: String, _ title: String) -> Group {
        let all: [SearchCandidate] = found.people.filter { $0.kind == kind }
        let note: String? =
            all.count > Self.maximumPeople ? visit.tr("The first %@. Write more to find fewer.", Self.maximumPeople) : nil
        return Group(key: key, title: title, hits: all.prefix(Self.maximumPeople).map(hit(of:)), note: note)
    }

    private func hit(of person: SearchCandidate) -> Hit {
        var hit: Hit = Hit(name: labels.fullName(of: person.id, person.name), address: person.address, what: person.className?.text)
        switch person.kind {
        case .pupil:
            hit.links = links(\.ofPupil, about: person.id) { powers.may($0, person.id) }.filter { $0.address != person.address }
        case .leaver:
            let papers: String = Routes.address("/journal/schools/{school}/leavers/{pupil}", school, person.id)
            hit.links = [SearchPage.Link(title: visit.tr("A leaver's papers"), address: papers)]
        case .staff:
            hit.what = visit.roles(person.roles)
            hit.links = accountLinks(of: person.id).filter { $0.address != person.address }
        case .parent:
            let children: [String] = person.children.map { child in
                ["\(child.name.surname) \(child.name.given)", child.className?.text].compactMap(\.self).joined(separator: ", ")
            }
            hit.what = person.address == nil ? visit.tr("former representative") : nil
            hit.details = children.isEmpty ? [] : [visit.tr("Children: %@", children.joined(separator: "; "))]
            hit.ended = candidates.formerParents.filter { $0.id == person.id }.map { FormerParentLine($0, visit) }
        }
        hit.details += [visit.formerly(person.formerNames), person.login.map { visit.tr("Login: %@", $0) }].compactMap(\.self)
        return hit
    }

    private func accountLinks(of person: UUID) -> [SearchPage.Link] {
        var links: [SearchPage.Link] = []
        if scope.holdsEverywhere(.managePeople) {
            links.append(SearchPage.Link(title: visit.tr("Data and access"), address: Routes.address("/identity/people/{person}", person)))
        }
        if scope.holdsEverywhere(.administer) {
            links.append(SearchPage.Link(title: visit.tr("Roles"), address: Routes.address("/identity/people/{person}/roles", person)))
        }
        return links
    }

    /// Returns the best of the named actions that the reader may do about a pupil or a class.
    private func links(
        _ kind: KeyPath<SearchCatalogue.Action, SearchCatalogue.Target?>, about subject: UUID, may: (Permission) -> Bool
    ) -> [SearchPage.Link] {
        let all: [SearchPage.Link] = found.actions.compactMap { action, _ in
            guard let target = action[keyPath: kind], may(target.permission) else { return nil }
            return SearchPage.Link(
                title: visit.tr(action.title), address: target.address(at: school, about: subject), isForm: target.isForm)
        }
        return Array(all.prefix(Self.maximumLinks))
    }

    // MARK: Actions and sections

    /// Journal knows the gradebooks, so a head who names a class or a subject is offered its list of those that fit.
    private var gradebooks: [Hit] {
        let query: SearchQuery = found.query
        let isSubject: Bool = found.people.contains { person in query.words.contains { word in person.teaches(word) } }
        let isRestUnknown: Bool = found.people.isEmpty && !query.words.contains(where: SearchCatalogue.shared.knows)
        let mayBeGradebook: Bool = isSubject || (!query.classes.isEmpty && (query.words.isEmpty || isRestUnknown))
        guard mayBeGradebook, scope.school.keepsMarks, scope.holdsEverywhere(.seeSchoolToday) else { return [] }
        let address: String = Routes.address("/journal/schools/{school}/search", school, query: ["q": query.text])
        return [Hit(name: visit.tr("Gradebooks: %@", query.text), address: address)]
    }

    private var actionsAndSections: [Hit] {
        let actions: [(hit: Hit, score: Int)] = found.actions.compactMap { action, score in hit(of: action).map { ($0, score) } }
        let sections: [(hit: Hit, score: Int)] = found.sections.compactMap { section, score in
            guard !actions.contains(where: { $0.hit.address == section.address }) else { return nil }
            return (Hit(name: visit.tr(section.title), address: section.address, what: section.parent.map { visit.tr($0) }), score)
        }
        return (actions + sections).sorted { $0.score > $1.score }.prefix(Self.maximumActions).map(\.hit)
    }

    private func hit(of action: SearchCatalogue.Action) -> Hit? {
        var hit: Hit = Hit(name: visit.tr(action.title), details: action.hint.map { [visit.tr($0)] } ?? [])
        if let target = action.ofSchool, mayOpen(target) {
            hit.address = target.address(at: school)
            if found.query.classes.count == 1, let named = classLinks(of: action, among: found.query.classes).first {
                (hit.address, hit.what) = (named.address, named.title)
            }
        } else if let target = action.ofPupil, scope.holds(target.permission), scope.holds(.seePupilPage) {
            guard !found.people.contains(where: { $0.kind == .pupil }) else { return nil }
            hit.details.append(visit.tr("Add the pupil's surname to the search."))
            if found.query.classes.isEmpty { hit.links = classLinks(of: action, among: scope.ownClasses) }
        } else if let target = action.ofClass, scope.holds(target.permission) {
            guard found.query.classes.isEmpty else { return nil }
            let own: [SearchPage.Link] = classLinks(of: action, among: scope.ownClasses)
            let hasOthers: Bool = own.isEmpty || scope.holdsEverywhere(target.permission)
            if own.count == 1, !hasOthers { (hit.address, hit.what) = (own[0].address, own[0].title) } else { hit.links = own }
            if hasOthers { hit.details.append(visit.tr("Add the class to the search.")) }
        } else if let roles = action.helpers {
            hit.details += Self.whoCanHelp(helpers[roles] ?? [], visit)
        } else {
            return nil
        }
        return hit
    }

    /// Returns the sentence that names some people, or none for nobody.
    static func whoCanHelp(_ people: [PersonRecord], _ visit: Visit) -> [String] {
        people.isEmpty ? [] : [visit.tr("Who can help: %@", people.map(\.name.full).withoutRepeats.joined(separator: ", "))]
    }

    /// Returns a link, titled with the class's name, for each of some classes about which the reader may do an action.
    private func classLinks(of action: SearchCatalogue.Action, among classes: [ClassRecord]) -> [SearchPage.Link] {
        guard let target = action.ofClass else { return [] }
        return classes.filter { powers.may(target.permission, at: school, inClass: $0.id) }.map {
            SearchPage.Link(title: $0.name.text, address: target.address(at: school, about: $0.id), isForm: target.isForm)
        }
    }

    private func mayOpen(_ target: SearchCatalogue.Target) -> Bool {
        target.address.contains("{school}") ? scope.holdsEverywhere(target.permission) : scope.holds(target.permission)
    }
}

extension SearchCandidate {
    /// Returns whether a word begins a subject that he teaches.
    fileprivate func teaches(_ word: String) -> Bool {
        word.count >= 3 && roles.contains { $0.subject?.foldedWords.contains { $0.hasPrefix(word) } ?? false }
    }
}
