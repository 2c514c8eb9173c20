public import Events

/// Something that can be allowed: by which roles it is held and over what, and whether guardians and the pupil himself
/// hold it. This file is the only list there is.
public struct Permission: Sendable, Hashable {
    /// How far a role reaches. A role that names a class never reaches beyond it.
    public enum Reach: Sendable, Hashable {
        /// The groups that the person teaches, each with what he teaches there, and the pupils in them.
        case ownGroups
        /// The class that the role names; a role that names none reaches nothing.
        case ownClass
        /// Every class and child of the school of the role.
        case wholeSchool
    }

    /// What guardians may do about their children.
    ///
    /// The sources of ID-30, SC-01 and AC-07 speak of «the parent» and do not say which.
    public enum GuardianShare: Sendable, Hashable {
        case none
        /// Whoever has a grant that holds (and covers the topic, if the permission has one).
        case granted
        /// Every guardian whom the school has named: both parents of its lists, whose rights are equal (Family Code, article 61);
        /// nobody whom one of them let in (ID-30).
        case legalOnly
    }

    /// Whether families may ask about the class or school of their child as a whole.
    public enum FamilySharing: Sendable, Hashable {
        case childOnly
        /// What shows nobody in particular: a timetable.
        case ofClass
        /// What the whole school shares: a menu.
        case ofSchool
    }

    /// Unique: logs and the tests' matrix name it.
    public let name: String
    /// The topic that a guardian's grant must cover.
    public let topic: Topic?
    public let roles: [Role: Reach]
    public let guardians: GuardianShare
    /// Whether a pupil holds it about himself.
    public let pupil: Bool
    /// Whether a member of a school's staff holds it about himself, where a route names him in a child's place.
    public let staff: Bool
    public let sharing: FamilySharing
    /// Whether anyone signed in holds it about himself.
    public let everyone: Bool
    /// Whether a role that reaches its own groups reaches nothing of a class whose groups have not arrived, instead of all of it.
    public let waitsForGroups: Bool

    init(
        _ name: String, topic: Topic? = nil, ownGroups: [Role] = [], ownClass: [Role] = [], wholeSchool: [Role] = [],
        guardians: GuardianShare = .none, pupil: Bool = false, sharing: FamilySharing = .childOnly,
        everyone: Bool = false, staff: Bool = false, waitsForGroups: Bool = false
    ) {
        self.name = name
        self.topic = topic
        self.roles = Dictionary(
            ownGroups.map { ($0, .ownGroups) } + ownClass.map { ($0, .ownClass) } + wholeSchool.map { ($0, .wholeSchool) },
            uniquingKeysWith: { $1 })
        self.guardians = guardians
        self.pupil = pupil
        self.staff = staff
        self.sharing = sharing
        self.everyone = everyone
        self.waitsForGroups = waitsForGroups
    }

    /// Whether it must be known who teaches whom to decide about it.
    var asksGroups: Bool { roles.values.contains(.ownGroups) }

    private static let heads: [Role] = [.deputyHead, .director]
    private static let wholeStaff: [Role] = Role.ofSchools.filter { ![.classTeacher, .employee].contains($0) }
}

// MARK: - What a family reads

extension Permission {
    public static let seeDiary = Permission(
        "seeDiary", topic: .diary, ownClass: [.classTeacher], wholeSchool: heads, guardians: .granted, pupil: true)
    public static let seeMarks = Permission(
        "seeMarks", topic: .diary, ownClass: [.classTeacher], wholeSchool: heads, guardians: .granted, pupil: true)
    /// JR-15, D-10: never the pupil, and an adult whom the family let in only by a tick of their own.
    public static let seeRemarks = Permission(
        "seeRemarks", topic: .remarks, ownClass: [.classTeacher], wholeSchool: heads + [.socialPedagogue, .psychologist],
        guardians: .granted)
    public static let seeAttendance = Permission(
        "seeAttendance", topic: .attendance, ownClass: [.classTeacher],
        wholeSchool: heads + [.socialPedagogue], guardians: .granted, pupil: true)
    /// JR-17: what parents tell the school of days on which the child will not be there; never the pupil, who could write it himself.
    public static let seeAbsenceNotes = Permission(
        "seeAbsenceNotes", topic: .attendance, ownClass: [.classTeacher], wholeSchool: heads + [.socialPedagogue], guardians: .granted)
    /// A doctor's certificate on such a note: for the parents, and for those whom the form names to them.
    public static let seeAbsenceFiles = Permission(
        "seeAbsenceFiles", topic: .attendance, ownClass: [.classTeacher], wholeSchool: heads, guardians: .legalOnly)
    /// JR-17: only a parent tells of an absence.
    public static let sendAbsenceNotes = Permission("sendAbsenceNotes", topic: .attendance, guardians: .legalOnly)
    /// BY-16: the child's lessons in one's own calendar.
    public static let readCalendar = Permission("readCalendar", topic: .diary, guardians: .granted, pupil: true)
    /// PF-01: what a pupil has achieved. Whoever teaches him may read it, for he can confirm it.
    public static let seePortfolio = Permission(
        "seePortfolio", topic: .portfolio, ownGroups: [.subjectTeacher], ownClass: [.classTeacher], wholeSchool: heads, guardians: .granted,
        pupil: true)
    /// PF-05, PF-11: whatever a parent or the pupil adds waits until a teacher has confirmed it.
    public static let addAchievements = Permission(
        "addAchievements", topic: .portfolio, ownGroups: [.subjectTeacher], ownClass: [.classTeacher], wholeSchool: heads,
        guardians: .legalOnly, pupil: true)
    /// SC-05: who teaches and who learns in the child's class, and whose parents are here.
    public static let seePeopleOfClass = Permission(
        "seePeopleOfClass", ownClass: [.classTeacher], wholeSchool: heads, guardians: .granted, pupil: true)
    /// TS-01: tests are the pupil's alone; for his parents there are none.
    public static let takeTests = Permission("takeTests", pupil: true)
    /// TS-06: so are modular courses.
    public static let chooseCourses = Permission("chooseCourses", pupil: true)
    public static let seeMeals = Permission(
        "seeMeals", topic: .meals, ownClass: [.classTeacher, .tutor], wholeSchool: heads + [.nurse],
        guardians: .granted, pupil: true)
    /// AX-06: what the child holds to the readers of his school.
    public static let seeCards = Permission("seeCards", topic: .attendance, guardians: .granted, pupil: true)
    /// A lost card opens no door and buys nothing from now on, says whoever answers for the child, or he himself.
    public static let blockCards = Permission("blockCards", topic: .attendance, guardians: .legalOnly, pupil: true)
    /// AX-06: the books of the school's library that the child has at home.
    public static let seeLoans = Permission("seeLoans", topic: .diary, guardians: .granted, pupil: true)
    /// AX-06: what the library has, and what of it is free.
    public static let searchLibrary = Permission(
        "searchLibrary", ownClass: [.classTeacher], wholeSchool: wholeStaff, guardians: .granted, pupil: true, sharing: .ofSchool)
    /// CA-02 to CA-05: what was bought, when, and for how much; the pupil reads his own. Of the account itself he sees nothing (AC-06).
    public static let seePurchases = Permission(
        "seePurchases", topic: .meals, wholeSchool: [.accountant], guardians: .granted, pupil: true)
    /// CA-10: tell the canteen what was wrong with a purchase, and read its answer; never the pupil.
    public static let complainOfPurchases = Permission(
        "complainOfPurchases", topic: .meals, wholeSchool: [.accountant], guardians: .granted)
    public static let seeMoney = Permission(
        "seeMoney", topic: .money, wholeSchool: [.accountant], guardians: .granted)
    /// Why the budget pays for a child: a category's title, a subsidy's certificate. They tell of poverty and illness.
    public static let seeBenefitGrounds = Permission("seeBenefitGrounds", topic: .money, wholeSchool: [.accountant], guardians: .legalOnly)
    /// AC-07: a parent sets what may be spent in a day. Whoever was let in to the money sees it and decides nothing about it
    /// (ID-30): that is for the guardians whom the school has named, the second parent as well as the first.
    public static let setLimit = Permission("setLimit", topic: .money, guardians: .legalOnly)
    /// BY-05: what the parents do not want to be sold to the child; whoever was let in to the meals reads it.
    public static let seeBans = Permission("seeBans", topic: .meals, guardians: .granted)
    /// BY-05: set and lift such a ban, as the limit is set.
    public static let setBans = Permission("setBans", topic: .meals, guardians: .legalOnly)
    /// A family orders a meal for its child, or cancels it; a pupil for himself.
    public static let orderMeals = Permission("orderMeals", topic: .meals, guardians: .granted, pupil: true)
    /// BY-07: what a child must not eat, read by whoever feeds him.
    public static let seeDiet = Permission(
        "seeDiet", topic: .meals, ownClass: [.classTeacher], wholeSchool: [.nurse, .kitchen, .cashier, .tutor], guardians: .granted, pupil: true)
    /// BY-07: the parents say it, and the nurse.
    public static let setDiet = Permission("setDiet", topic: .meals, wholeSchool: [.nurse], guardians: .legalOnly)
    /// BY-07: the nurse has seen the paper.
    public static let confirmDiets = Permission("confirmDiets", wholeSchool: [.nurse])
    /// AC-09: a guardian moves money between his own children.
    public static let moveMoney = Permission("moveMoney", topic: .money, guardians: .legalOnly)
    /// ID-35: what a child is subscribed to and was charged for; never the pupil.
    public static let seeServices = Permission("seeServices", topic: .money, wholeSchool: [.accountant], guardians: .granted)
    /// ID-35: subscribing spends the family's money, now and every month.
    public static let subscribeServices = Permission("subscribeServices", topic: .money, guardians: .legalOnly)
    /// BY-04: money leaves the family's accounts.
    public static let takeMoneyOut = Permission("takeMoneyOut", topic: .money, guardians: .legalOnly)
    /// AC-12: a charge was a mistake, says who paid or who sold.
    public static let askRefund = Permission(
        "askRefund", topic: .money, wholeSchool: [.cashier, .accountant], guardians: .granted, staff: true)
    /// AC-02: a parent pays with a bank card, and a member of staff into his own account.
    public static let topUpByCard = Permission("topUpByCard", topic: .money, guardians: .granted, staff: true)
    /// A member of staff reads his own account for meals.
    public static let seeOwnAccount = Permission(
        "seeOwnAccount", ownClass: [.classTeacher], wholeSchool: wholeStaff + [.employee])
    public static let seeTimetable = Permission(
        "seeTimetable", ownClass: [.classTeacher], wholeSchool: wholeStaff, guardians: .granted, pupil: true,
        sharing: .ofClass)
    public static let seeMenu = Permission(
        "seeMenu", ownClass: [.classTeacher], wholeSchool: wholeStaff, guardians: .granted, pupil: true,
        sharing: .ofSchool)
    /// The family's home page with all children side by side.
    public static let seeHome = Permission("seeHome", guardians: .granted, pupil: true)
    /// One child's line of the day; each kind of notice is held back by its own topic.
    public static let seeFeed = Permission(
        "seeFeed", guardians: .granted, pupil: true)
    /// NT-01: which letters come, and when.
    /// Staff who read of comings and goings choose too.
    public static let chooseAlerts = Permission(
        "chooseAlerts", ownClass: [.classTeacher], wholeSchool: heads + [.curator, .secretary], guardians: .granted)
    /// MS-01, MS-09: what people of a school write to each other, and what it announces. An adult whom a family let in has it about the
    /// children whose messages were opened to him.
    public static let readMessages = Permission("readMessages", topic: .messages, guardians: .granted, pupil: true, everyone: true)
    /// PO-3: a consent, a vote or a booking about a child. An adult who was only let in to read gives none.
    public static let answerQuestions: Permission = Permission(
        "answerQuestions", topic: .messages, guardians: .legalOnly)
    /// ID-30: invite another adult, change what he may see.
    public static let shareAccess = Permission("shareAccess", guardians: .legalOnly)
    /// SC-01: ask to move the child to another class or school.
    public static let askTransfer = Permission("askTransfer", guardians: .legalOnly)
    /// ID-31: choose the PIN of the terminal.
    public static let setPin = Permission("setPin", topic: .money, guardians: .legalOnly)
    /// SE-08, SE-09: what can be learned beyond the school, and who teaches it; never the pupil, for it has prices (ID-35).
    public static let seeProgrammes = Permission("seeProgrammes", wholeSchool: heads + [.curator, .socialPedagogue], guardians: .granted)
    /// SE-12: applications and contracts of supplementary education; the organisation reads its own by its own pages.
    public static let seeContracts = Permission("seeContracts", topic: .certificate, guardians: .granted)
    /// Consents about a child, what is kept about him, his deletion: whoever answers for him decides.
    public static let representChild = Permission("representChild", guardians: .legalOnly)
    /// ID-36 to ID-39: the certificate cabinet's settings, each guardian his own.
    public static let keepParticulars = Permission("keepParticulars", topic: .certificate, guardians: .granted)
    /// Who sees which of one's children, and until when.
    public static let seeFamily = Permission("seeFamily", guardians: .granted)
    /// BY-10: whoever answers for a child sees who looked at it.
    public static let seeLooks = Permission("seeLooks", guardians: .legalOnly)
    /// One's own profile, password and sessions.
    public static let seeOneself = Permission("seeOneself", everyone: true)
}

// MARK: - What staff do

extension Permission {
    /// Asked with the subject where it is about one: `.group(id, teaching: "Алгебра")`.
    public static let enterLessons = Permission(
        "enterLessons", ownGroups: [.subjectTeacher], ownClass: [.classTeacher], wholeSchool: heads)
    /// Open a pupil's page, whose parts each check their own permission. It names him, so it is not the accountant's (D-05).
    public static let seePupilPage: Permission = Permission(
        "seePupilPage", ownGroups: [.subjectTeacher], ownClass: [.classTeacher],
        wholeSchool: heads + [.curator, .secretary, .socialPedagogue, .psychologist, .nurse, .tutor, .gateGuard, .kitchen, .cashier],
        waitsForGroups: true)
    /// Open a class's page, whose parts each check their own permission.
    public static let seeClassPage: Permission = Permission(
        "seeClassPage", ownClass: [.classTeacher], wholeSchool: heads + [.secretary, .socialPedagogue, .psychologist])
    /// Open the page of any teacher of a school. Asked about `.child` with the reader's own identifier, it opens his own page.
    public static let seeTeacherPage: Permission = Permission("seeTeacherPage", wholeSchool: heads + [.curator, .secretary], staff: true)
    /// ID-11: correct the telephone and the address that the school holds for a pupil's parent.
    public static let correctContacts: Permission = Permission("correctContacts", wholeSchool: [.curator, .secretary])
    /// Use the staff's search, each of whose results checks its own permission.
    public static let searchSchool: Permission = Permission("searchSchool", ownClass: [.classTeacher], wholeSchool: wholeStaff + [.employee])
    /// Who of a class is here, who is missing and why, and how much was missed.
    public static let seeClassToday = Permission("seeClassToday", ownClass: [.classTeacher], wholeSchool: heads)
    /// The head's first page: a school's day in totals. Of meals and money it shows counts and sums, never a child (AC-06, D-05).
    public static let seeSchoolToday = Permission("seeSchoolToday", wholeSchool: heads)
    /// JR-18, AB-1: agree with a parent's note; enter, shorten and withdraw an absence.
    public static let giveReasons = Permission("giveReasons", ownClass: [.classTeacher], wholeSchool: heads)
    /// Let a pupil go before his lessons end, and take that back.
    public static let letPupilsGo: Permission = Permission("letPupilsGo", ownClass: [.classTeacher], wholeSchool: heads + [.nurse])
    /// Of a class's day only who is here and who is missing: no marks, and notes only with `seeAbsenceNotes`.
    public static let seeClassPresence = Permission(
        "seeClassPresence", ownClass: [.classTeacher], wholeSchool: heads + [.socialPedagogue, .psychologist])
    /// SE-02 to SE-05: what the certificate of supplementary education can pay.
    public static let seeCertificate = Permission(
        "seeCertificate", topic: .certificate, wholeSchool: [.accountant, .socialPedagogue], guardians: .granted)
    /// AC-08: enter certificates of entitlement.
    public static let manageSubsidies = Permission("manageSubsidies", wholeSchool: [.accountant, .socialPedagogue])
    /// SM-2: a school's categories of free meals, their rates, and how many children have each.
    public static let keepMealCategories = Permission("keepMealCategories", wholeSchool: heads + [.accountant, .socialPedagogue])
    /// Who has a category by which document. It takes names, so it is not the accountant's (D-05).
    public static let giveMealCategories = Permission("giveMealCategories", wholeSchool: heads + [.socialPedagogue])
    /// IN-1: load the balances of the school's former system by name, for the accountant to confirm.
    public static let loadOpeningBalances: Permission = Permission("loadOpeningBalances", wholeSchool: heads)
    public static let seeRefunds = Permission("seeRefunds", wholeSchool: [.tutor, .cashier, .accountant, .director])
    /// AC-12: somebody other than who asked confirms a refund. A tutor who has a class decides about his class.
    public static let confirmRefund = Permission("confirmRefund", wholeSchool: [.tutor, .accountant, .director])
    /// AC-15: a tutor watches what the children he answers for have on their accounts; one who has a class, his class.
    public static let watchBalances = Permission("watchBalances", wholeSchool: [.tutor])
    /// ID-35: the school's catalogue of paid services.
    public static let manageServices = Permission("manageServices", wholeSchool: heads + [.accountant])
    /// AC-13: debits for paid services are made by the teacher.
    public static let chargeServices = Permission(
        "chargeServices", ownClass: [.classTeacher], wholeSchool: [.subjectTeacher])
    public static let topUpAtDesk = Permission("topUpAtDesk", wholeSchool: [.accountant])
    /// SM-7, SM-9, SM-11: a month of meals in sums, and its papers.
    public static let seeMealMonth = Permission("seeMealMonth", wholeSchool: heads + [.accountant, .socialPedagogue])
    /// SM-12: close it, and say who signs.
    public static let closeMealMonth = Permission("closeMealMonth", wholeSchool: [.accountant])
    /// SM-6: who of a class ate on which day, and who paid for it.
    public static let seeMealSheets = Permission(
        "seeMealSheets", ownClass: [.classTeacher, .tutor], wholeSchool: heads + [.accountant, .socialPedagogue])
    /// The same with names. The accountant reads account numbers in their place (ID-33, D-05).
    public static let seeMealNames = Permission("seeMealNames", ownClass: [.classTeacher, .tutor], wholeSchool: heads + [.socialPedagogue])
    public static let sellAtTill = Permission("sellAtTill", wholeSchool: [.cashier])
    public static let editMenu = Permission("editMenu", wholeSchool: [.kitchen])
    /// CA-06: order meals for a class; a tutor who has a class, for his class.
    public static let requestClassMeals = Permission(
        "requestClassMeals", ownClass: [.classTeacher], wholeSchool: [.tutor, .kitchen])
    /// AC-13, CA-07: say who of a class ate, by which each is charged.
    public static let confirmClassMeals = Permission("confirmClassMeals", ownClass: [.classTeacher], wholeSchool: [.tutor])
    /// BY-09: who is in the building and who passed its gates. The heads read every pupil's attendance and lead an evacuation.
    public static let seeWhoIsInside = Permission("seeWhoIsInside", wholeSchool: heads + [.gateGuard])
    public static let watchGate = Permission("watchGate", wholeSchool: [.gateGuard])
    /// Every gate lets everybody through, until it is ended.
    public static let switchFireMode = Permission("switchFireMode", wholeSchool: heads + [.gateGuard])
    /// Up to which grade pupils need a permission to leave before their lessons end.
    public static let setEarlyLeaveRule = Permission("setEarlyLeaveRule", wholeSchool: heads + [.curator])
    /// A parent gives such a permission, and he or the class teacher withdraws it; no adult whom the family let in (ID-30).
    public static let permitEarlyLeave = Permission("permitEarlyLeave", topic: .attendance, ownClass: [.classTeacher], guardians: .legalOnly)
    /// The rule, and who of a class or a school may leave early.
    public static let seeEarlyLeave = Permission("seeEarlyLeave", ownClass: [.classTeacher], wholeSchool: heads + [.curator, .gateGuard])
    /// BY-09: whoever would lead children out of the building ticks who has come out, of any class of his school.
    public static let callRoll = Permission(
        "callRoll", ownClass: [.classTeacher],
        wholeSchool: heads + [.gateGuard, .subjectTeacher, .tutor, .socialPedagogue, .psychologist, .nurse, .librarian, .secretary, .curator])
    /// BY-09: say that the roll call is over for the whole school.
    public static let endRollCall = Permission("endRollCall", wholeSchool: heads + [.gateGuard])
    /// BY-09: whoever works at a school says who comes to him.
    public static let announceVisitors = Permission("announceVisitors", ownClass: [.classTeacher], wholeSchool: wholeStaff)
    /// AX-06: the catalogue of the school's library, its counter, and who has what.
    public static let keepLibrary = Permission("keepLibrary", wholeSchool: [.librarian])
    /// Who of one's own class has books that should be back.
    public static let seeClassBooks = Permission("seeClassBooks", ownClass: [.classTeacher])
    public static let manageCards = Permission("manageCards", wholeSchool: [.gateGuard, .curator, .secretary])
    public static let manageDevices = Permission("manageDevices", wholeSchool: [.operatorOfSystem, .curator])
    public static let manageTimetable = Permission("manageTimetable", wholeSchool: heads + [.curator])
    /// Periods are closed for a parallel and opened again; examinations are entered, and what is closed is corrected (BY-14).
    public static let closePeriods = Permission("closePeriods", wholeSchool: heads)
    /// LS-1 to LS-5: who learns together, and who teaches them.
    public static let seeGroups = Permission(
        "seeGroups", ownGroups: [.subjectTeacher], ownClass: [.classTeacher], wholeSchool: heads + [.curator])
    public static let manageGroups = Permission("manageGroups", wholeSchool: heads + [.curator])
    public static let managePeople = Permission("managePeople", wholeSchool: [.curator, .secretary])
    /// Add a member of staff. Whoever does not also hold `administer` adds only subject teachers.
    public static let addTeachers: Permission = Permission("addTeachers", wholeSchool: heads + [.curator, .secretary, .operatorOfSystem])
    /// The list of a class with birthdays and the contacts that the school holds (ID-11).
    public static let seeClassList: Permission = Permission("seeClassList", ownClass: [.classTeacher], wholeSchool: heads + [.secretary])
    public static let issueInvitations = Permission(
        "issueInvitations", ownClass: [.classTeacher], wholeSchool: [.curator])
    /// Print the invitations of a coming class's newcomers: the curator, and of the others only who will lead it.
    public static let inviteNewcomers = Permission(
        "inviteNewcomers", ownClass: [.classTeacher], wholeSchool: wholeStaff)
    /// SC-02: take a pupil in, or refuse to.
    public static let confirmTransfers = Permission("confirmTransfers", wholeSchool: heads + [.curator, .secretary])
    /// Who comes to one's class or school by a transfer, and who leaves it.
    public static let seeArrivals = Permission(
        "seeArrivals", ownClass: [.classTeacher], wholeSchool: heads + [.curator, .secretary])
    /// MV-1 to MV-6: orders, the alphabetical book, and a leaver's papers.
    public static let keepOrders = Permission("keepOrders", wholeSchool: heads + [.curator, .secretary])
    /// MV-11: prepare, apply and undo the change of year, and see in counts and sums what each service has left to settle.
    public static let changeYear = Permission("changeYear", wholeSchool: heads + [.curator])
    /// AR-7 to AR-9: the stored books of closed years.
    public static let keepArchive = Permission("keepArchive", wholeSchool: heads)
    /// EX-3: take the whole school's data away.
    public static let exportSchool = Permission("exportSchool", wholeSchool: [.director])
    /// ID-31, ID-32: print contracts, enter that they are signed, hand out PINs.
    public static let keepContracts = Permission("keepContracts", wholeSchool: [.curator, .secretary])
    /// MS-09: announce something to a school; whoever has a class, to his class.
    public static let writeAnnouncements = Permission(
        "writeAnnouncements", ownClass: [.classTeacher], wholeSchool: heads + [.secretary])
    /// MS-04: write to a child's parents as a member of staff. A tutor who has a class, to those of his class.
    public static let writeToFamily: Permission = Permission(
        "writeToFamily", ownGroups: [.subjectTeacher], ownClass: [.classTeacher, .tutor],
        wholeSchool: heads + [.secretary, .curator, .socialPedagogue, .psychologist, .nurse, .librarian])
    /// SE-22: news and events of an organisation, which everybody may read; the operator also speaks for authorities without a cabinet.
    public static let publishNews = Permission("publishNews", wholeSchool: heads + [.secretary, .operatorOfSystem])
    /// Who of a school wrote to whom, and never what.
    public static let seeCorrespondence = Permission("seeCorrespondence", wholeSchool: heads)
    /// SC-03: which modules a school has connected.
    public static let connectModules = Permission("connectModules", wholeSchool: [.operatorOfSystem, .curator])

    /// Roles of staff, rules for signing in, the log of who changed what.
    public static let administer = Permission("administer", wholeSchool: [.curator, .director, .operatorOfSystem])
    /// The list of what a school still has to set up, in counts.
    public static let seeSchoolNeeds = Permission("seeSchoolNeeds", wholeSchool: [.curator, .director])
    /// What the families of a class have agreed to.
    public static let seeConsents = Permission(
        "seeConsents", ownClass: [.classTeacher], wholeSchool: heads + [.curator, .secretary, .socialPedagogue, .nurse])
    /// ID-29: two accounts of one guardian become one.
    public static let mergeAccounts = Permission("mergeAccounts", wholeSchool: [.curator])

    /// CE-2, CE-3: issue and activate the certificates of a register, which is a municipality or a school that lies in none.
    public static let keepCertificates = Permission("keepCertificates", wholeSchool: [.registerKeeper, .socialPedagogue])
    /// CE-1: a register's nominal, cap, rates and Regulation.
    public static let setCertificateTerms = Permission("setCertificateTerms", wholeSchool: [.authorisedBody, .accountant, .socialPedagogue])
    /// CE-11, CE-13: what a register has reserved and paid, and to which organisations; without names.
    public static let seeCertificateMoney = Permission(
        "seeCertificateMoney", wholeSchool: [.authorisedBody, .registerKeeper, .accountant, .socialPedagogue])
    /// CE-11: close an organisation's monthly register, correct it, and record its payment.
    public static let payCertificates = Permission("payCertificates", wholeSchool: [.authorisedBody, .accountant])
    /// CE-11: what certificates owe one's own organisation for a month.
    public static let seeOwnCertificateRegister = Permission("seeOwnCertificateRegister", wholeSchool: heads + [.curator, .accountant])
    /// Enter, invite, appoint and dismiss the people of a municipality.
    public static let keepMunicipalStaff = Permission("keepMunicipalStaff", wholeSchool: [.authorisedBody])

    /// CT-1 to CT-4: the figures of all schools of a municipality, without any pupil's name.
    public static let seeDepartment: Permission = Permission("seeDepartment", wholeSchool: [.educationOfficer])
    /// CT-5, CT-9: enter the categories of free meals, their rates, and the terms that a municipality's schools share.
    public static let setTownRules: Permission = Permission("setTownRules", wholeSchool: [.educationOfficer])
    /// CT-6: admit a caterer to the school, and link its contracts to him.
    public static let admitCaterers: Permission = Permission("admitCaterers", wholeSchool: [.director])
    /// CT-7, CT-10: a caterer's portions, complaints, cyclic menu and prices, at the schools and on the days of his admissions.
    public static let runCatering: Permission = Permission("runCatering", wholeSchool: [.catererManager])
    /// CT-6, CT-10: the totals of a caterer's acts, and what each school owes him.
    public static let seeCatererActs: Permission = Permission("seeCatererActs", wholeSchool: Role.ofCaterers)
    /// Load a caterer's bank statements, read their payers, and decide his unclear payments.
    public static let keepCatererBank: Permission = Permission("keepCatererBank", wholeSchool: [.catererAccountant])
    /// Enter, invite, appoint and dismiss the people of a caterer.
    public static let keepCatererStaff: Permission = Permission("keepCatererStaff", wholeSchool: [.catererManager])

    /// Issue and revoke the API keys of a school or municipality, and admit another school's key.
    public static let issueAPIKeys: Permission = Permission("issueAPIKeys", wholeSchool: [.director, .authorisedBody])
    /// See the API keys, and grant them the scopes that ``APIScope/mayBeGranted(by:at:)`` allows.
    public static let grantAPIScopes: Permission = Permission("grantAPIScopes", wholeSchool: [.director, .accountant, .authorisedBody])

    /// All of them: the tests walk it, so a new one is put here too.
    public static let all: [Permission] = [
        seeDiary, seeMarks, seeRemarks, seeAttendance, seeMeals, seePurchases, seeMoney, setLimit, topUpByCard, moveMoney, takeMoneyOut,
        complainOfPurchases, seeOwnAccount,
        askRefund, seeRefunds, confirmRefund, manageSubsidies, seeCertificate, seeTimetable,
        seeMenu, seeHome, seeFeed, chooseAlerts, shareAccess, representChild, seeOneself, enterLessons, topUpAtDesk, sellAtTill,
        editMenu, requestClassMeals, confirmClassMeals, watchGate, manageCards, manageDevices, manageTimetable, closePeriods, seeGroups,
        manageGroups, managePeople, addTeachers, seeClassList,
        issueInvitations, inviteNewcomers, administer, seeConsents,
        answerQuestions, writeToFamily,
        askTransfer, confirmTransfers, seeArrivals, setPin, keepContracts, keepParticulars, connectModules,
        seeFamily, seeLooks, mergeAccounts, seeServices, subscribeServices, manageServices, chargeServices,
        watchBalances, seeBans, setBans, seeAbsenceNotes, sendAbsenceNotes, seePeopleOfClass, seeClassToday, giveReasons, readCalendar,
        seeDiet, setDiet, confirmDiets, orderMeals, readMessages, writeAnnouncements, publishNews, seeCorrespondence,
        seeLoans, searchLibrary, keepLibrary, seeClassBooks, searchSchool,
        seeCards, blockCards, seeAbsenceFiles,
        switchFireMode, setEarlyLeaveRule, permitEarlyLeave, seeEarlyLeave, letPupilsGo,
        callRoll, endRollCall, seeWhoIsInside, seeClassPresence,
        seePortfolio, addAchievements,
        takeTests,
        seeMealMonth, closeMealMonth, seeMealSheets, seeMealNames, keepMealCategories, giveMealCategories, seeBenefitGrounds,
        loadOpeningBalances,
        seeProgrammes,
        chooseCourses,
        seeContracts,
        announceVisitors, seeSchoolToday, seeSchoolNeeds,
        keepOrders, changeYear, keepArchive, exportSchool,
        keepCertificates, setCertificateTerms, seeCertificateMoney, seeOwnCertificateRegister, keepMunicipalStaff,
        payCertificates, issueAPIKeys, grantAPIScopes,
        seePupilPage, seeClassPage, seeTeacherPage, correctContacts,
        seeDepartment, setTownRules, admitCaterers, runCatering, seeCatererActs, keepCatererBank, keepCatererStaff,
    ]

    /// Whether using it about a child is a look at the child (BY-10). Choosing one's own letters and reading one's own messages is
    /// none, a family's own rights are no data of the child, and neither is what anybody can learn somewhere.
    public var isLook: Bool {
        ![Permission.chooseAlerts, .readMessages, .seeFamily, .shareAccess, .seeLooks, .seeOneself, .seeProgrammes].contains(self)
    }
}
