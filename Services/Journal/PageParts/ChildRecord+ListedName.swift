import Directory
import Kernel

extension ChildRecord {
    /// The name as a class list has it; the pupil's code where the name is not known.
    var listedName: String { name?.listed ?? pupilCode }
}
