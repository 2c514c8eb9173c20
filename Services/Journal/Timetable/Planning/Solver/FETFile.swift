import Foundation
import Tables

/// An input file of FET. Everything in it is called by a number, so it holds no name or ID of a person, class, subject or room.
///
/// A slot is `day * width + hour`, both counted from 0.
struct FETFile: Sendable {
    /// The days of the grid that the file has.
    private let days: [Int]
    private let width: Int
    /// The inner XML of each activity, by its index.
    private var activities: [Int: String] = [:]
    private var teachers: Int = 0
    private var pupilSets: Int = 0
    private var tags: Int = 0
    private var options: String = ""
    private var constraints: String = ""

    init(days: [Int], width: Int) {
        self.days = days
        self.width = width
        constrain("BasicCompulsoryTime", "")
    }

    var text: String {
        func names(_ tag: String, _ numbers: some Sequence<Int>) -> String {
            numbers.map { "<\(tag)><Name>\($0)</Name></\(tag)>" }.joined()
        }
        return """
            <?xml version="1.0" encoding="UTF-8"?>
            <fet version="6.8.5"><Mode>Official</Mode>
            <Days_List><Number_of_Days>\(days.count)</Number_of_Days>\(names("Day", days))</Days_List>
            <Hours_List><Number_of_Hours>\(width)</Number_of_Hours>\(names("Hour", 0..<width))</Hours_List>
            <Subjects_List>\(names("Subject", [0]))</Subjects_List>
            <Activity_Tags_List>\(names("Activity_Tag", 0..<tags))</Activity_Tags_List>
            <Teachers_List>\(names("Teacher", 0..<teachers))</Teachers_List>
            <Students_List>\(names("Year", 0..<pupilSets))</Students_List>
            <Activities_List>\(activities.sorted { $0.key < $1.key }.map { "<Activity>\($0.value)</Activity>\n" }.joined())</Activities_List>
            <Time_Constraints_List>\(constraints)</Time_Constraints_List>
            <Space_Constraints_List>
            <ConstraintBasicCompulsorySpace><Weight_Percentage>100</Weight_Percentage></ConstraintBasicCompulsorySpace>
            </Space_Constraints_List>
            <Timetable_Generation_Options_List>\(options)</Timetable_Generation_Options_List></fet>
            """
    }

    /// Reads FET's result: the slot of each placed activity. A damaged result places none.
    func slots(in result: Data) -> [Int: Int] {
        var found: [Int: Int] = [:]
        var fields: [String: Int] = [:]
        var content: String = ""
        let read: Void? = try? XMLReader.read(result) { event in
            switch event {
            case .begins: content = ""
            case .text(let part): content += part
            case .ends("Activity"):
                if let id = fields["Id"], let day = fields["Day"], let hour = fields["Hour"], days.contains(day), hour < width {
                    found[id - 1] = day * width + hour
                }
                fields = [:]
            case .ends(let name): fields[name] = UInt32(content).map(Int.init)
            }
        }
        return read == nil ? [:] : found
    }

    mutating func addActivity(_ index: Int, length: Int) {
        activities[index] =
            "<Subject>0</Subject><Duration>\(length)</Duration><Total_Duration>\(length)</Total_Duration>"
            + "<Id>\(index + 1)</Id><Activity_Group_Id>0</Activity_Group_Id>"
    }

    /// Adds what takes one activity at a time, such as a teacher or a room.
    mutating func addResource(of members: [Int], open: Set<Int>, mostWindows: Int? = nil, avoidsSingleLessons: Bool = false) {
        let teacher: String = "<Teacher>\(teachers)</Teacher>"
        let name: String = "<Teacher_Name>\(teachers)</Teacher_Name>"
        teachers += 1
        for member in members { activities[member]?.append(teacher) }
        constrain("TeacherNotAvailableTimes", teacher + closed(except: open))
        if let mostWindows { constrain("TeacherMaxGapsPerWeek", name + "<Max_Gaps>\(mostWindows)</Max_Gaps>") }
        if avoidsSingleLessons {
            constrain(
                "TeacherMinHoursDaily", name + "<Minimum_Hours_Daily>2</Minimum_Hours_Daily><Allow_Empty_Days>true</Allow_Empty_Days>")
        }
    }

    /// Adds pupils whose every day begins with its first open slot and has no window.
    mutating func addPupils(of members: [Int], open: Set<Int>) {
        let name: String = "<Students>\(pupilSets)</Students>"
        pupilSets += 1
        for member in members { activities[member]?.append(name) }
        constrain("StudentsSetNotAvailableTimes", name + closed(except: open))
        constrain("StudentsSetMaxGapsPerWeek", "<Max_Gaps>0</Max_Gaps>" + name)
        constrain("StudentsSetEarlyMaxBeginningsAtSecondHour", "<Max_Beginnings_At_Second_Hour>0</Max_Beginnings_At_Second_Hour>" + name)
    }

    /// Says where an activity may begin. FET gives up a constraint whose weight is below 100 the sooner, the lower that is.
    mutating func start(_ activity: Int, in slots: [Int], weight: Double = 100) {
        let id: String = "<Activity_Id>\(activity + 1)</Activity_Id>"
        if slots.count == 1 {
            constrain("ActivityPreferredStartingTime", id + time(slots[0], prefix: "Preferred_"), weight: weight)
        } else {
            let starts: String = times(slots, "Preferred_Starting_Time", prefix: "Preferred_Starting_")
            constrain("ActivityPreferredStartingTimes", id + starts, weight: weight)
        }
    }

    /// Makes FET place some activities as soon as it comes to the first of them. No activity may be named twice.
    mutating func placeInOneGo(_ members: [Int]) {
        options += "<GroupActivitiesInInitialOrder>\(list(members))</GroupActivitiesInInitialOrder>"
    }

    mutating func startTogether(_ members: [Int]) { constrain("ActivitiesSameStartingTime", list(members)) }

    mutating func keepApart(_ members: [Int], weight: Double) { constrain("ActivitiesNotOverlapping", list(members), weight: weight) }

    mutating func spreadOverDays(_ members: [Int], weight: Double, distance: Int = 1) {
        let rule: String = "<Consecutive_If_Same_Day>false</Consecutive_If_Same_Day>\(list(members))<MinDays>\(distance)</MinDays>"
        constrain("MinDaysBetweenActivities", rule, weight: weight)
    }

    /// Keeps some activities out of the hour that follows one of some others. No two of them all may overlap.
    ///
    /// FET orders tags only within the day of a teacher or of some pupils, so the activities get a teacher of their own.
    mutating func keep(_ later: [Int], fromFollowing earlier: [Int]) {
        for (tag, members) in zip(tags..., [earlier, later]) {
            for member in members { activities[member]?.append("<Teacher>\(teachers)</Teacher><Activity_Tag>\(tag)</Activity_Tag>") }
        }
        let pair: String = "<First_Activity_Tag>\(tags)</First_Activity_Tag><Second_Activity_Tag>\(tags + 1)</Second_Activity_Tag>"
        constrain("TeacherMinGapsBetweenOrderedPairOfActivityTags", "<Teacher>\(teachers)</Teacher>\(pair)<MinGaps>1</MinGaps>")
        teachers += 1
        tags += 2
    }

    mutating func separate(_ members: [Int], byHours hours: Int) {
        constrain("MinGapsBetweenActivities", list(members) + "<MinGaps>\(hours)</MinGaps>")
    }

    /// Limits how many of some slots the activities fill.
    mutating func limit(_ members: [Int], in slots: [Int], toSlots most: Int) {
        let limit: String = "<Max_Number_of_Occupied_Time_Slots>\(most)</Max_Number_of_Occupied_Time_Slots>"
        constrain("ActivitiesOccupyMaxTimeSlotsFromSelection", list(members) + times(slots) + limit)
    }

    /// Limits how many of the activities run in each of some slots.
    mutating func limit(_ members: [Int], in slots: [Int], atOnce most: Int) {
        let limit: String = "<Max_Number_of_Simultaneous_Activities>\(most)</Max_Number_of_Simultaneous_Activities>"
        constrain("ActivitiesMaxSimultaneousInSelectedTimeSlots", list(members) + times(slots) + limit)
    }

    private mutating func constrain(_ name: String, _ content: String, weight: Double = 100) {
        constraints += "<Constraint\(name)><Weight_Percentage>\(weight)</Weight_Percentage>\(content)</Constraint\(name)>\n"
    }

    private func list(_ members: [Int]) -> String {
        "<Number_of_Activities>\(members.count)</Number_of_Activities>" + members.map { "<Activity_Id>\($0 + 1)</Activity_Id>" }.joined()
    }

    private func closed(except open: Set<Int>) -> String {
        times(days.flatMap { $0 * width..<($0 + 1) * width }.filter { !open.contains($0) }, "Not_Available_Time", prefix: "")
    }

    private func times(_ slots: [Int], _ tag: String = "Selected_Time_Slot", prefix: String = "Selected_") -> String {
        "<Number_of_\(tag)s>\(slots.count)</Number_of_\(tag)s>" + slots.map { "<\(tag)>\(time($0, prefix: prefix))</\(tag)>" }.joined()
    }

    private func time(_ slot: Int, prefix: String) -> String {
        "<\(prefix)Day>\(slot / width)</\(prefix)Day><\(prefix)Hour>\(slot % width)</\(prefix)Hour>"
    }
}
